import type { LowestFare } from '@/api/types'
import { money, type Amount } from '@/i18n/format'

// `no_direct`: the search left out journeys with changes, so the day may still have a service.
// `unavailable`: seats may be left, but not for the party's extras or pass.
// `not_enough`: seats may be left, but not one for each of the party.
export type FareOfDay = Omit<LowestFare, 'status'> & { status: LowestFare['status'] | 'no_direct' | 'unavailable' | 'not_enough' }
export type Fares = ReadonlyMap<string, FareOfDay> // by date

export interface DayRange {
  first: string
  last: string
}

const cellCharactersMax = 6

// What the party of the search pays, or else one adult.
export const priceOf = (fare: FareOfDay | undefined): Amount | undefined => fare?.total ?? fare?.price ?? undefined

// The days with the lowest price; none when all prices are the same.
export function cheapestDays(fares: Fares | undefined, days: readonly string[]): string[] {
  const amountOn = (day: string): number | undefined => priceOf(fares?.get(day))?.amount
  const amounts = days.flatMap((day) => amountOn(day) ?? [])
  const lowest = Math.min(...amounts)
  return amounts.some((amount) => amount > lowest) ? days.filter((day) => amountOn(day) === lowest) : []
}

// A price that fits a calendar cell. It is rounded up, so that it never promises too much.
export function shortPrice(price: Amount): string {
  const scale = 10 ** (price.exponent ?? 2)
  const whole = Math.ceil(price.amount / scale)
  const texts = [money(price), money({ ...price, amount: whole * scale }), String(whole)]
  return texts.find(({ length }) => length <= cellCharactersMax) ?? `${Math.ceil(whole / 1000)}k`
}
