import type { Problem } from '@/api/problem'

// The part of the booking form that shows a refusal. Legs count over both directions, from 0.
export type ProblemPlace = 'passenger' | 'party' | `leg ${number}` | `seats ${number}` | `fare ${number}` | 'extras' | 'pass' | 'waitlist' | 'promo' | 'summary'

export function problemPlace({ field = '' }: Problem): ProblemPlace {
  const [, leg, part] = /^legs\[(\d+)\](?:\.(seats|product))?/.exec(field) ?? []
  if (leg) return `${part === 'product' ? 'fare' : part ? 'seats' : 'leg'} ${Number(leg)}`
  if (field === 'product') return 'fare 0'
  if (/(^|\.)extras\b/.test(field)) return 'extras'
  if (field.endsWith('pass_id')) return 'pass'
  if (field.startsWith('passengers')) return field === 'passengers' ? 'party' : 'passenger'
  if (field.startsWith('wishes') || field === 'cut_off') return 'waitlist'
  return field === 'promo_code' ? 'promo' : 'summary'
}
