import { instantIn } from '@/console/composables/zonedTime'
import type { Grant, GrantTerms } from './api'

export type GrantState = 'active' | 'ending' | 'suspended' | 'expired'

const endingWithinMs = 7 * 86_400_000

export function grantState({ until, suspended }: Pick<Grant, 'until' | 'suspended'>, now: number): GrantState {
  const left = until ? Date.parse(until) - now : Infinity
  if (left <= 0) return 'expired'
  if (suspended) return 'suspended'
  return left < endingWithinMs ? 'ending' : 'active'
}

// The server replaces a grant as a whole, so a change repeats what stays.
export const termsOf = ({ until, suspended, remark }: Grant): GrantTerms => ({ until: until ?? undefined, suspended, remark: remark || undefined })

// A grant lasts through its last day. An empty day means that it has no end.
export const endOfDay = (day: string, zone: string | undefined): string | undefined => (day ? instantIn(zone, `${day}T23:59:59`) : undefined)

// Swedish dates are written as ISO 8601 has them.
export const dayOf = (instant: string | number, timeZone: string | undefined): string => new Date(instant).toLocaleDateString('sv-SE', { timeZone })

// Does it for each in turn, also after a refusal, and then throws the first refusal.
export async function forEachUser<Item>(items: Item[], change: (item: Item) => Promise<unknown>): Promise<void> {
  const refusals: unknown[] = []
  for (const item of items) await change(item).catch((error: unknown) => refusals.push(error))
  if (refusals.length > 0) throw refusals[0]
}
