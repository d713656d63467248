import type { OrderLeg } from '@/api/types'

export interface Direction {
  // Only on a return trip.
  name?: 'outward' | 'return'
  legs: OrderLeg[]
}

// An order's legs as one journey, or as the two of a return trip, which turns around at its longest stay.
export function directionsOf(legs: OrderLeg[]): Direction[] {
  const stays = legs.slice(1).map((leg, before) => Date.parse(leg.departs_at ?? '') - Date.parse(legs[before]?.arrives_at ?? '') || 0)
  const turn = stays.indexOf(Math.max(...stays)) + 1
  const [outward, back] = [legs.slice(0, turn), legs.slice(turn)]
  const isReturn = outward.some(({ from }) => from.code && back.some(({ to }) => to.code === from.code))
  return isReturn ? [{ name: 'outward', legs: outward }, { name: 'return', legs: back }] : [{ legs }]
}
