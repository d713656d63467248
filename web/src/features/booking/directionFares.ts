// The fares of a direction as one choice. An option names a fare for each leg.
import type { FareOffer } from '@/api/types'
import type { LegFares } from './useBookingFares'

type Terms = FareOffer['terms']

export type DirectionLeg = Pick<LegFares, 'offers' | 'chosen' | 'preselected'>

export interface DirectionFares {
  // The `code` of an option is that of its fare, or for a mix those of its legs, separated by spaces.
  options: (FareOffer & { byLeg: string[] })[]
  chosen: string
}

const strictestFirst = ['none', 'fee', 'free'] as const

function combined(parts: readonly (FareOffer | undefined)[]): DirectionFares['options'] {
  if (!parts.every((part) => part !== undefined) || !parts[0]) return []
  const strictest = (topic: 'refund' | 'change'): Terms['refund'] => strictestFirst.find((level) => parts.some(({ terms }) => terms[topic] === level)) ?? 'none'
  const limits = parts.flatMap(({ available }) => available ?? [])
  const codes = parts.map(({ code }) => code)
  return [{
    code: (new Set(codes).size > 1 ? codes : codes.slice(0, 1)).join(' '),
    byLeg: codes,
    price: { ...parts[0].price, amount: parts.reduce((sum, { price }) => sum + price.amount, 0) },
    terms: { refund: strictest('refund'), change: strictest('change') },
    ...(limits.length > 0 && { available: Math.min(...limits) }),
  }]
}

// The fares that all legs have. Where the results priced a mix, or the buyer chose one leg by leg, it is an option too.
// There are none if a leg has no choice, because its terms are not known here, and a pass may pay for it.
export function directionFares(legs: readonly DirectionLeg[]): DirectionFares {
  const codes = legs[0]?.offers.map(({ code }) => code) ?? []
  const chosen = combined(legs.map((leg) => leg.chosen))
  const all = [
    ...codes.flatMap((code) => combined(legs.map(({ offers }) => offers.find((fare) => fare.code === code)))),
    ...combined(legs.map((leg) => leg.preselected)),
    ...chosen,
  ]
  return { options: [...new Map(all.map((option) => [option.code, option])).values()], chosen: chosen[0]?.code ?? '' }
}
