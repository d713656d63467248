import type { Problem } from '@/api/problem'

// The part of the booking form that shows a refusal. Legs count over both directions, from 0.
export type ProblemPlace = 'passenger' | 'party' | `leg ${number}` | `seats ${number}` | 'waitlist' | 'promo' | 'summary'

export function problemPlace({ field = '' }: Problem): ProblemPlace {
  const [, leg, seats] = /^legs\[(\d+)\](\.seats)?/.exec(field) ?? []
  if (leg) return `${seats ? 'seats' : 'leg'} ${Number(leg)}`
  if (field.startsWith('passengers')) return field === 'passengers' ? 'party' : 'passenger'
  if (field.startsWith('wishes') || field === 'cut_off') return 'waitlist'
  return field === 'promo_code' ? 'promo' : 'summary'
}
