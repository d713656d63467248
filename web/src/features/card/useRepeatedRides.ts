// Reserves the rides of a pass again on other days. Each day is an ordinary order of its own, so one that fails leaves the others.
import { shallowReactive } from 'vue'
import { api } from '@/api/endpoints'
import { newKey } from '@/api/key'
import { asProblem, type Problem } from '@/api/problem'
import type { NewOrder, NewPassenger, Order, Ticket } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { addDays, clockTime, dayOf, dayShift } from '@/i18n/format'

// A ticket whose time is known.
export type Ride = Ticket & { departs_at: string }

export type DayResult =
  | { kind: 'reserved'; order: Order }
  | { kind: 'noService'; ride: Ride }
  | { kind: 'notFree' }
  | { kind: 'refused'; problem: Problem }
  // The server has not decided, or its answer is lost. The same requests are sent again.
  | { kind: 'unanswered'; problem: Problem }

interface Attempt {
  body: NewOrder
  orderKey: string
  paymentKey: string
}

const isRefusal = ({ status, code }: Problem): boolean => [404, 409, 422].includes(status) && code !== 'unexpected_answer'

// The departure between the same stops at the same time of day. Its id, and even its number, may differ from day to day.
async function sameRideOn(date: string, ride: Ride): Promise<NewOrder['legs'][number] | undefined> {
  const [from, to] = [ride.from.code, ride.to.code]
  const legs = (await api.journeys({ from, to, date })).flatMap((journey) => (journey.legs.length === 1 ? journey.legs : []))
  const same = legs.filter((leg) => leg.from.code === from && leg.to.code === to && dayOf(leg.departs_at) === date && clockTime(leg.departs_at) === clockTime(ride.departs_at))
  const found = same.find(({ service }) => service === ride.service) ?? same[0]
  return found && { departure_id: found.departure_id, from, to, class: ride.class }
}

// `rides` are those of one day, in order. `holder` names the pass.
export function useRepeatedRides(rides: readonly Ride[], holder: () => NewPassenger) {
  const results = shallowReactive(new Map<string, DayResult>())
  const attempts = new Map<string, Attempt>()

  async function reserveDay(day: string): Promise<DayResult> {
    let attempt = attempts.get(day)
    if (!attempt) {
      const legs: NewOrder['legs'] = []
      for (const ride of rides) {
        const leg = await sameRideOn(addDays(day, dayShift(rides[0]!.departs_at, ride.departs_at)), ride)
        if (!leg) return { kind: 'noService', ride }
        legs.push(leg)
      }
      const body = { legs, passengers: [holder()] }
      const { quote, total } = await api.quoteOrder(body)
      if (total.amount > 0) return { kind: 'notFree' }
      attempts.set(day, (attempt = { body: { ...body, quote }, orderKey: newKey(), paymentKey: newKey() }))
    }
    const { order_id } = await api.createOrder(attempt.body, attempt.orderKey)
    return { kind: 'reserved', order: await api.pay(order_id, attempt.paymentKey, 'balance') }
  }

  // An unanswered day may have left an unpaid order, which would block the next. So it ends the run, and comes first in the next.
  const { run: reserve, pending } = useAsyncAction(async (days: readonly string[]) => {
    const unanswered = [...results].flatMap(([day, { kind }]) => (kind === 'unanswered' ? day : []))
    for (const day of new Set([...unanswered, ...[...days].sort()])) {
      if (results.get(day)?.kind === 'reserved') continue
      try {
        results.set(day, await reserveDay(day))
      } catch (error) {
        const problem = asProblem(error)
        results.set(day, { kind: isRefusal(problem) ? 'refused' : 'unanswered', problem })
        if (!isRefusal(problem)) return
      }
      attempts.delete(day)
    }
  })

  return { results, reserve, pending }
}
