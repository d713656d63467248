import type { ClassOffer, Leg, Settings } from '@/api/types'

// A train and a class that the passenger would accept.
export interface WaitlistOption {
  leg: Leg
  offer: ClassOffer
}

type Limits = Pick<Settings['waitlist'], 'wishes_max' | 'dates_max' | 'services_max'>

export const optionKey = ({ leg, offer }: WaitlistOption): string => `${leg.departure_id} ${offer.class}`

export function withinLimits(options: readonly WaitlistOption[], limits: Limits): boolean {
  // A departure's id is its service and the day on which that starts, which is what the server counts.
  const distinct = (part: number): number => new Set(options.map(({ leg }) => leg.departure_id.split('-')[part])).size
  return options.length <= limits.wishes_max && distinct(0) <= limits.services_max && distinct(1) <= limits.dates_max
}
