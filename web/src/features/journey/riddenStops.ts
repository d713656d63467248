import type { Departure, Leg } from '@/api/types'

// The positions of a leg's first and last stop in its departure. A loop line calls twice at a station, so the instant decides.
export const riddenStops = (calls: Departure['stops'], leg: Leg): { from: number; to: number } => ({
  from: calls.findIndex((stop) => stop.code === leg.from.code && stop.departs_at === leg.departs_at),
  to: calls.findIndex((stop) => stop.code === leg.to.code && stop.arrives_at === leg.arrives_at),
})
