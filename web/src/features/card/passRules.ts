// Where, when and for whom a pass is valid. The server has the last word.
import type { Leg, NewPassenger, OrderCard, Product } from '@/api/types'
import { normalNumber } from '@/features/passenger/passengerRules'
import { addDays, dayOf } from '@/i18n/format'

const wildcards: Record<string, string> = { '*': '.*', '?': '.', '#': '\\d' }

function fitsAny(patterns: readonly string[], text: string): boolean {
  const asRegExp = (pattern: string): RegExp => new RegExp(`^${pattern.replace(/\*+/g, '*').replace(/[\\^$.*+?()[\]{}|#]/g, (sign) => wildcards[sign] ?? `\\${sign}`)}$`, 'i')
  return !patterns.length || patterns.some((pattern) => asRegExp(pattern).test(text))
}

// For the whole ride or, given the ride's `stops`, between any two of them.
export function isValidOn({ scope, first_day = '', last_day = '' }: OrderCard, leg: Leg, classCode: string, stops: readonly { code: string }[] = [leg.from, leg.to]): boolean {
  const day = dayOf(leg.departs_at)
  if (!scope || day < first_day || day > last_day) return false
  const hasStation = ({ code }: { code: string }): boolean => !scope.stations.length || scope.stations.some((station) => station.code === code) || !!scope.other_stops?.includes(code)
  const hasClass = !scope.classes.length || scope.classes.includes(classCode)
  const hasKind = fitsAny(scope.kinds, leg.kind) || scope.kinds.some((kind) => kind === `line:${leg.line?.id}` || kind === `carrier:${leg.carrier?.id}`)
  return hasClass && stops.filter(hasStation).length > 1 && hasKind && leg.numbers.some((number) => fitsAny(scope.numbers, number))
}

const daysAheadMax = 366

// The days on which a pass that is bought today may start.
export function startDays({ days_ahead_min, travel_from, travel_until }: Pick<Product, 'days_ahead_min' | 'travel_from' | 'travel_until'>, today: string): { first: string; last: string } {
  const [first, last] = [addDays(today, days_ahead_min), addDays(today, daysAheadMax)]
  return { first: travel_from && travel_from > first ? travel_from : first, last: travel_until && travel_until < last ? travel_until : last }
}

export const ridesLeft = ({ rides, rides_used = 0 }: OrderCard): number => (rides ? Math.max(rides - rides_used, 0) : Infinity)

// The holder's document number is masked.
export function isHolder({ holder }: OrderCard, who: Pick<NewPassenger, 'name' | 'document_number' | 'type'>): boolean {
  if (holder?.name !== who.name.trim()) return false
  const [masked, number] = [holder.document_number, normalNumber(who.document_number)]
  if (!masked) return !number && holder.type === who.type
  return masked.length === number.length && [...masked].every((sign, index) => sign === '*' || sign === number[index])
}
