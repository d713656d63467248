import { computed, ref, toRef, watch, type ComputedRef, type Ref } from 'vue'
import type { Problem } from '@/api/problem'
import type { NewOrder, NewWaiting, Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useBuyer } from '@/features/guest/useBuyer'
import { passengerErrors, type PassengerErrors } from '@/features/passenger/passengerRules'
import { useWaitlistRequest, type WaitlistRequest } from '@/features/waitlist/useWaitlistRequest'
import { useDraftStore } from '@/stores/draft'
import { heldPrice, isUnpaid, overlapsHold, type PriceDetails } from './ownHold'
import { problemPlace, type ProblemPlace } from './problemPlace'
import { useBookingLegs, type BookingLeg } from './useBookingLegs'
import { useBookingProducts, type BookingProducts } from './useBookingProducts'
import { useOrderQuote, type OrderPricing } from './useOrderQuote'
import { useOrderSubmission, type OrderSubmission } from './useOrderSubmission'
import { useOwnHold, type HoldConflict } from './useOwnHold'

type Checkout = ReturnType<typeof useBookingLegs> &
  Pick<OrderPricing, 'quote' | 'promoProblem'> &
  Pick<OrderSubmission, 'unconfirmed' | 'retry'> & {
    waitlist: WaitlistRequest
    products: BookingProducts
    promoCode: Ref<string>
    price: ComputedRef<PriceDetails | undefined>
    hold: ComputedRef<Order | undefined>
    conflict: Ref<HoldConflict | undefined>
    // `replaced` is an unpaid order to cancel first.
    submit: (replaced?: Order) => Promise<unknown>
    resume: (unpaid: Order) => void
    needsSignIn: Ref<boolean>
    showErrors: Ref<boolean>
    errors: ComputedRef<PassengerErrors[]>
    pending: ComputedRef<boolean>
    problem: ComputedRef<Problem | undefined>
    problemAt: (place: ProblemPlace) => Problem | undefined
  }

const hasErrors = (errors: PassengerErrors[]): boolean => errors.some((found) => Object.keys(found).length > 0)

function legBody({ leg, classCode, seats, fallback }: BookingLeg, product: string | undefined): NewOrder['legs'][number] {
  const body = { departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: classCode, ...(product && { product }) }
  if (fallback === 'standing') return { ...body, standing: 'if_no_seat' }
  return seats.length ? { ...body, seats } : body
}

// The state of the booking form, from the draft to one order or waitlist request.
export function useCheckout(onPlaced: (order: Order) => void): Checkout {
  const draft = useDraftStore()
  const buyer = useBuyer()
  const own = useOwnHold()
  const submission = useOrderSubmission(complete)
  // Seats that were just released still look taken until the next availability event.
  const replacing = ref(false)
  const booking = useBookingLegs(() => submission.active.value || replacing.value, () => own.hold.value)
  const waitlist = useWaitlistRequest(() => booking.legs.value.find(({ fallback }) => fallback === 'waitlist'))
  const products = useBookingProducts(() => booking.legs.value, () => own.hold.value)
  const promoCode = toRef(draft, 'promoCode')
  const showErrors = ref(false)
  const isPlaced = ref(false)
  const needsSignIn = ref(false)

  const isLegComplete = ({ tooFewSeats, fallback, seats }: BookingLeg): boolean =>
    tooFewSeats ? fallback !== undefined : seats.length === 0 || seats.length === draft.seatsNeeded
  const errors = computed(() => passengerErrors(draft.passengers))
  const order = computed((): NewOrder | undefined => {
    const legs = booking.legs.value
    if (!legs.length || !legs.every(isLegComplete) || hasErrors(errors.value) || !products.extras.isReady.value) return undefined
    return { legs: legs.map((leg) => legBody(leg, products.faresOn(leg).chosen?.code)), passengers: draft.passengers.map(products.passengerBody) }
  })
  function waitlistBody(): NewWaiting | undefined {
    if (!waitlist.active || !order.value) return undefined
    const product = order.value.legs[0]?.product
    return { ...waitlist.body(order.value.passengers), ...(product && { product }), ...(promoCode.value && { promo_code: promoCode.value }) }
  }
  const fingerprint = computed(() => JSON.stringify([waitlistBody() ?? order.value, promoCode.value]))
  const isUnchanged = computed(() => draft.placed?.fingerprint === fingerprint.value && buyer.owns(draft.placed.orderId))
  const resumable = computed(() => (isUnchanged.value ? own.hold.value : undefined))
  const { priced, refresh, ...pricing } = useOrderQuote(
    () => (buyer.canQuote.value && !waitlist.active && !resumable.value ? order.value : undefined),
    promoCode,
    () => submission.active.value,
  )
  // The form can be edited while the order is on its way.
  let submittedFingerprint: string | undefined

  function complete(placed: Order): void {
    draft.placed = { orderId: placed.order_id, fingerprint: submittedFingerprint ?? fingerprint.value, isCurrent: true }
    isPlaced.value = true
    onPlaced(placed)
  }

  function resume(unpaid: Order): void {
    if (draft.placed?.orderId === unpaid.order_id && isUnchanged.value) draft.placed.isCurrent = true
    onPlaced(unpaid)
  }

  // A quote that has merely expired is renewed without troubling the passenger.
  async function placeOrder(body: NewOrder): Promise<void> {
    const shownTotal = pricing.quote.value?.total.amount
    await submission.send({ order: priced(body) })
    if (!submission.problem.value?.code.startsWith('quote_')) return
    await refresh()
    if (shownTotal !== undefined && pricing.quote.value?.total.amount === shownTotal) await submission.send({ order: priced(body) })
  }

  async function prepareBuyer(needsAccount: boolean): Promise<boolean> {
    const state = await buyer.prepare({ needsAccount })
    needsSignIn.value = state === 'sign-in'
    return state === 'ready'
  }

  // An expired guest is replaced unnoticed. The owner of an account signs in again, and does not become a guest.
  async function send(body: NewOrder, request: NewWaiting | undefined): Promise<void> {
    const needsAccount = !buyer.isGuest.value
    const attempt = (): Promise<void> => (request ? submission.send({ waitlist: request }) : placeOrder(body))
    await attempt()
    if (submission.problem.value?.status === 401 && (await prepareBuyer(needsAccount))) await attempt()
    if (submission.problem.value) await own.findConflict(submission.problem.value, booking.legs.value.map((leg, index) => ({ ...leg, product: body.legs[index]?.product })))
  }

  const action = useAsyncAction(async (replaced?: Order) => {
    showErrors.value = true
    needsSignIn.value = false
    own.conflict.value = submission.problem.value = undefined
    // Built before waiting, so that what is sent is what the passenger saw.
    const [body, request] = [order.value, waitlistBody()]
    submittedFingerprint = fingerprint.value
    if (!body) return buyer.checkEmail()
    if (!(await prepareBuyer(request !== undefined))) return
    replacing.value = replaced !== undefined
    if (replaced) await own.cancel(replaced)
    const wasResumable = resumable.value !== undefined
    const earlier = await own.refresh()
    // It may have been paid on another device while this page was open.
    if (earlier && (isUnpaid(earlier) ? isUnchanged.value : wasResumable && earlier.status === 'TICKETED')) return resume(earlier)
    // Under another address the server sees another buyer, and would hold the same trip twice.
    const isHeldAlready = !replaced && earlier && isUnpaid(earlier) && !buyer.owns(earlier.order_id) && overlapsHold(earlier, booking.legs.value)
    if (isHeldAlready) own.conflict.value = { order: earlier, canReplace: true }
    else if (draft.chosen) await send(body, request)
  })

  watch(action.pending, (now) => now || (replacing.value = false))
  watch(submission.problem, (refusal) => {
    if (refusal?.field === 'promo_code') pricing.promoProblem.value = refusal.code
    if (refusal) products.refreshAfter(refusal)
  })
  watch(() => JSON.stringify(order.value), () => submission.active.value || (submission.problem.value = undefined))

  const problem = computed(() => action.problem.value ?? submission.problem.value)

  return {
    ...booking, ...pricing, waitlist, products, promoCode, needsSignIn, showErrors, problem, resume,
    price: computed(() => (resumable.value?.tickets.length ? heldPrice(resumable.value, draft.passengers.length) : pricing.quote.value)),
    hold: computed(() => (isPlaced.value ? undefined : own.hold.value)),
    conflict: own.conflict,
    errors: computed(() => (showErrors.value ? errors.value : [])),
    submit: action.run,
    retry: submission.retry,
    unconfirmed: submission.unconfirmed,
    pending: computed(() => action.pending.value || submission.active.value),
    problemAt: (place) => (problem.value && !own.conflict.value && problemPlace(problem.value) === place ? problem.value : undefined),
  }
}
