import type { BookingJourney, JourneyLeg, Order, OrderLeg } from '@/api/types'

// Which half of a return trip a journey is. A party that has split up can have several of each.
export function directionOf(journeys: readonly BookingJourney[], index: number): 'outward' | 'return' | undefined {
  const journey = journeys[index]
  if (journeys.slice(0, index).some(({ from }) => from.code === journey?.to.code)) return 'return'
  return journeys.slice(index + 1).some(({ to }) => to.code === journey?.from.code) ? 'outward' : undefined
}

// A return trip turns around at its longest stay.
function splitAtTurn<Leg extends OrderLeg>(legs: Leg[]): Leg[][] {
  const stays = legs.slice(1).map((leg, before) => Date.parse(leg.departs_at ?? '') - Date.parse(legs[before]?.arrives_at ?? '') || 0)
  const turn = stays.indexOf(Math.max(...stays)) + 1
  const [outward, back] = [legs.slice(0, turn), legs.slice(turn)]
  return outward.some(({ from }) => from.code && back.some(({ to }) => to.code === from.code)) ? [outward, back] : [legs]
}

function remainingLegs(order: Order, replaced: string[]): JourneyLeg[] {
  return order.legs.flatMap((leg): JourneyLeg | [] => {
    const tickets = order.tickets.filter((ticket) => ticket.leg === leg.leg && !replaced.includes(ticket.ticket_id))
    if (!tickets[0]) return []
    const { class: code, class_name, class_name_en } = tickets[0]
    return { ...leg, class: code, class_name, class_name_en, state: 'valid', ticket_ids: tickets.map(({ ticket_id }) => ticket_id) }
  })
}

// The trains of an order and its changes, for which the server has given no journeys. Only for display: they name no passengers.
export function journeysOfOrder(...orders: Order[]): BookingJourney[] {
  const replaced = orders.flatMap(({ replaces }) => replaces?.ticket_ids ?? [])
  const all: JourneyLeg[] = []
  for (const leg of orders.flatMap((order) => remainingLegs(order, replaced))) {
    const same = all.find(({ departure_id, from }) => departure_id === leg.departure_id && from.code === leg.from.code)
    if (same) same.ticket_ids.push(...leg.ticket_ids)
    else all.push({ ...leg, leg: all.length + 1 })
  }
  all.sort((a, b) => Date.parse(a.departs_at ?? '') - Date.parse(b.departs_at ?? '') || 0)
  return splitAtTurn(all).flatMap((legs): BookingJourney | [] => {
    const [first, last] = [legs[0], legs.at(-1)]
    return first && last ? { journey_id: first.ticket_ids[0] ?? '', from: first.from, to: last.to, status: 'confirmed', passengers: [], legs } : []
  })
}
