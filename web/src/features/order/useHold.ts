import { computed, ref, watch } from 'vue'
import type { NewOrder, NewWaiting, Order, SeatChoice } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { normalNumber, passengerErrors, passengerField, type PassengerErrors } from '@/features/passenger/passengerRules'
import type { HowToWait } from '@/features/waitlist/howToWait'
import { useDraftStore } from '@/stores/draft'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { useOrderQuote } from './useOrderQuote'

// From the filled-in draft to an order: checks, sign-in where needed, one order however often it is pressed.
// With a way of waiting, it is an order that waits for seats.
export function useHold(
  picks: () => SeatChoice[][],
  onHeld: (order: Order) => void,
  waiting: () => HowToWait | undefined = () => undefined,
) {
  const draft = useDraftStore()
  const orders = useOrderStore()
  const session = useSessionStore()
  const key = useIdempotencyKey()
  const tried = ref(false)
  const askSignIn = ref(false)

  const { run, pending, problem } = useAsyncAction(async () => {
    const order = newOrder()
    if (!order) return
    const waiting = newWaiting(order)
    const priced = withQuote(order)
    const held = waiting
      ? await orders.join(waiting, key.keyFor(waiting))
      : await orders.create(priced, key.keyFor(priced))
    key.done()
    onHeld(held)
  })

  const errors = computed<PassengerErrors[]>(() => {
    if (!tried.value) return []
    const found = passengerErrors(draft.passengers)
    const told = passengerField(problem.value?.field)
    const errorsThere = told && found[told.index]
    if (told?.name === 'name' && errorsThere) errorsThere.name ??= 'nameInvalid'
    if (told?.name === 'document_number' && errorsThere) errorsThere.document_number ??= 'numberInvalid'
    return found
  })
  const seatsMissing = computed(() => {
    const counts = picks().map((leg) => leg.length)
    return counts.some((count) => count > 0) && counts.some((count) => count !== draft.passengers.length)
  })

  // Once all is filled in, it can be said to the cent.
  const { quote, withQuote, askAnew } = useOrderQuote(() => {
    const wrong = passengerErrors(draft.passengers).some((found) => Object.keys(found).length)
    return session.signedIn && !waiting() && !wrong && !seatsMissing.value ? newOrder() : undefined
  })
  watch(problem, (now) => now?.code.startsWith('quote_') && askAnew())

  function newOrder(): NewOrder | undefined {
    const chosen = draft.chosen
    if (!chosen) return undefined
    return {
      legs: chosen.journey.legs.map((leg, index) => {
        const seats = picks()[index] ?? []
        const wanted = { departure_id: leg.departure_id, from: leg.from.code, to: leg.to.code, class: chosen.classes[index] ?? '' }
        return seats.length ? { ...wanted, seats } : wanted
      }),
      passengers: draft.passengers.map((passenger) => ({
        ...passenger,
        name: passenger.name.trim(),
        document_number: normalNumber(passenger.document_number),
      })),
    }
  }

  function newWaiting(order: NewOrder): NewWaiting | undefined {
    const how = waiting()
    if (!how) return undefined
    const wishes = order.legs.map((leg) => ({
      departure_id: leg.departure_id, from: leg.from, to: leg.to, class: leg.class, standing: how.standing,
    }))
    return { wishes, passengers: order.passengers, cut_off: how.cutOff, added_trains: how.addedTrains }
  }

  async function hold() {
    tried.value = true
    problem.value = undefined
    if (seatsMissing.value || errors.value.some((found) => Object.keys(found).length)) return
    if (session.signedIn) await run()
    askSignIn.value = !session.signedIn
  }

  async function signedIn() {
    askSignIn.value = false
    await run()
  }

  return { hold, signedIn, askSignIn, tried, errors, seatsMissing, quote, pending, problem }
}
