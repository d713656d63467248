import { computed, ref, watch, type ComputedRef, type Ref } from 'vue'
import type { Problem } from '@/api/problem'
import type { NewOrder, Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useBuyer } from '@/features/guest/useBuyer'
import { passengerBody, passengerErrors, passengerField, type PassengerErrors } from '@/features/passenger/passengerRules'
import { useWaitlistRequest, type WaitlistRequest } from '@/features/waitlist/useWaitlistRequest'
import { blankPassenger, useDraftStore } from '@/stores/draft'
import { useBookingLegs, type BookingLeg } from './useBookingLegs'
import { useOrderQuote, type OrderPricing } from './useOrderQuote'
import { useOrderSubmission, type OrderSubmission } from './useOrderSubmission'

type Checkout = ReturnType<typeof useBookingLegs> &
  Pick<OrderPricing, 'quote' | 'promoCode' | 'promoProblem'> &
  Pick<OrderSubmission, 'unconfirmed' | 'retry'> & {
    waitlist: WaitlistRequest
    submit: () => Promise<unknown>
    needsSignIn: Ref<boolean>
    showErrors: Ref<boolean>
    errors: ComputedRef<PassengerErrors[]>
    pending: ComputedRef<boolean>
    problem: ComputedRef<Problem | undefined>
  }

const hasErrors = (errors: PassengerErrors[]): boolean => errors.some((found) => Object.keys(found).length > 0)

function legBody({ leg, classCode, seats, fallback }: BookingLeg): NewOrder['legs'][number] {
  const body = { departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: classCode }
  if (fallback === 'standing') return { ...body, standing: 'if_no_seat' }
  return seats.length ? { ...body, seats } : body
}

// The state of the booking form, from the draft to one order or waitlist request.
export function useCheckout(onPlaced: (order: Order) => void): Checkout {
  const draft = useDraftStore()
  const buyer = useBuyer()
  const submission = useOrderSubmission(onPlaced)
  const booking = useBookingLegs(() => submission.active.value)
  const waitlist = useWaitlistRequest(() => booking.legs.value.find(({ fallback }) => fallback === 'waitlist'))
  const showErrors = ref(false)
  const needsSignIn = ref(false)

  const isLegComplete = ({ tooFewSeats, fallback, seats }: BookingLeg): boolean =>
    tooFewSeats ? fallback !== undefined : seats.length === 0 || seats.length === draft.passengers.length
  const order = computed((): NewOrder | undefined => {
    const legs = booking.legs.value
    if (!legs.length || !legs.every(isLegComplete) || hasErrors(passengerErrors(draft.passengers))) return undefined
    return { legs: legs.map(legBody), passengers: draft.passengers.map(passengerBody) }
  })
  const { priced, refresh, ...pricing } = useOrderQuote(
    () => (buyer.canQuote.value && !waitlist.active ? order.value : undefined),
    () => submission.active.value,
  )

  // If the resumed order is refused, the form comes back as it was filled in.
  if (submission.resumed) {
    const body = 'order' in submission.resumed ? submission.resumed.order : submission.resumed.waitlist
    draft.passengers = body.passengers.map((passenger) => ({ ...blankPassenger(), ...passenger }))
    if ('legs' in body) {
      pricing.promoCode.value = body.promo_code ?? ''
      booking.legs.value.forEach((leg, index) => booking.selectSeats(leg, body.legs[index]?.seats ?? []))
    }
  }

  // A quote that has merely expired is renewed without troubling the passenger.
  async function placeOrder(body: NewOrder): Promise<void> {
    const shownTotal = pricing.quote.value?.total.amount
    await submission.send({ order: priced(body) })
    if (!submission.problem.value?.code.startsWith('quote_')) return
    await refresh()
    if (shownTotal !== undefined && pricing.quote.value?.total.amount === shownTotal) await submission.send({ order: priced(body) })
  }

  const action = useAsyncAction(async () => {
    showErrors.value = true
    needsSignIn.value = false
    submission.problem.value = undefined
    const body = order.value
    if (!body) return
    // Built before waiting, so that what is sent is what the passenger saw.
    const request = waitlist.active ? waitlist.body(body.passengers) : undefined
    const state = await buyer.prepare({ needsAccount: request !== undefined })
    needsSignIn.value = state === 'sign-in'
    if (state === 'ready') await (request ? submission.send({ waitlist: request }) : placeOrder(body))
  })

  watch(submission.problem, (refusal) => {
    if (refusal?.field === 'promo_code') pricing.promoProblem.value = refusal.code
  })
  watch(() => JSON.stringify(order.value), () => submission.active.value || (submission.problem.value = undefined))

  const errors = computed(() => {
    if (!showErrors.value) return []
    const found = passengerErrors(draft.passengers)
    const refused = passengerField(submission.problem.value?.field)
    const target = refused && found[refused.index]
    if (target && refused.name === 'name') target.name ??= 'nameInvalid'
    if (target && refused.name === 'document_number') target.document_number ??= 'numberInvalid'
    return found
  })

  return {
    ...booking, ...pricing, waitlist, needsSignIn, showErrors, errors,
    submit: action.run,
    retry: submission.retry,
    unconfirmed: submission.unconfirmed,
    pending: computed(() => action.pending.value || submission.active.value),
    problem: computed(() => action.problem.value ?? submission.problem.value),
  }
}
