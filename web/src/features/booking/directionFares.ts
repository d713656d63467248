// The fares of a direction as one choice. An option names a fare for each leg.
import type { FareOffer } from '@/api/types'
import type { LegFares } from './useBookingFares'

type Terms = FareOffer['terms']

// A leg without a choice still has a price, and may have terms of its own.
export type DirectionLeg = Pick<LegFares, 'offers' | 'chosen' | 'preselected'> & { only: Pick<FareOffer, 'price'> & Partial<FareOffer> | undefined }

export interface DirectionFares {
  // The `code` of an option is that of its fare, or for a mix those of its legs, separated by spaces.
  options: (FareOffer & { byLeg: (string | undefined)[] })[]
  chosen: string
}

const strictestFirst = ['none', 'fee', 'free'] as const

function combined(legs: readonly DirectionLeg[], fares: readonly (FareOffer | undefined)[]): DirectionFares['options'] {
  const parts = legs.map((leg, index) => (leg.offers.length ? fares[index] : leg.only))
  if (!parts.every((part) => part !== undefined) || !parts[0]) return []
  const strictest = (topic: 'refund' | 'change'): Terms['refund'] => strictestFirst.find((level) => parts.some(({ terms }) => terms?.[topic] === level)) ?? 'free'
  const limits = parts.flatMap(({ available }) => available ?? [])
  const codes = fares.flatMap((fare) => fare?.code ?? [])
  return [{
    code: (new Set(codes).size > 1 ? codes : codes.slice(0, 1)).join(' '),
    byLeg: fares.map((fare) => fare?.code),
    price: { ...parts[0].price, amount: parts.reduce((sum, { price }) => sum + price.amount, 0) },
    terms: { refund: strictest('refund'), change: strictest('change') },
    ...(limits.length > 0 && { available: Math.min(...limits) }),
  }]
}

// The fares that all legs have. Where the results priced a mix, or the buyer chose one leg by leg, it is an option too.
export function directionFares(legs: readonly DirectionLeg[]): DirectionFares {
  const codes = legs.find(({ offers }) => offers.length)?.offers.map(({ code }) => code) ?? []
  if (!codes.length) return { options: [], chosen: '' }
  const chosen = combined(legs, legs.map((leg) => leg.chosen))
  const all = [
    ...codes.flatMap((code) => combined(legs, legs.map(({ offers }) => offers.find((fare) => fare.code === code)))),
    ...combined(legs, legs.map((leg) => leg.preselected)),
    ...chosen,
  ]
  return { options: [...new Map(all.map((option) => [option.code, option])).values()], chosen: chosen[0]?.code ?? '' }
}
