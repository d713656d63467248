import type { NewWatchJob, Station } from '@/api/types'
import { addDays } from '@/i18n/format'

// All days from one to the other; the first alone when the other is earlier.
export function daysFrom(first: string, last: string): string[] {
  const out = [first]
  for (let day = addDays(first, 1); day <= last; day = addDays(day, 1)) out.push(day)
  return out
}

// The trains in a list. Spaces separate only train numbers, as in "G1 K9": "RE1 4711" and "Night Riviera" are one train each.
export const numbersIn = (typed: string): string[] =>
  typed.normalize('NFKC').split(/[,、;]/).map((entry) => entry.trim()).filter(Boolean).flatMap((entry) => {
    const parts = entry.toUpperCase().replace(/\s*\/\s*/g, '/').replace(/([\d*?#次])\s+(?=[A-Z])/g, '$1,').split(',')
    return parts.every((part) => /^[A-Z]*\s*[\d*?#]+(\/[A-Z]*\d+)*次?$/.test(part)) ? parts : entry
  })

// Whether a window of "HH:MM" times ends on the next day.
export const crossesMidnight = (from: string, until: string) => until !== '' && until < from

// From where to where; as far as it was chosen.
export interface WishedWay {
  from?: Station
  to?: Station
}

// What a job may ask for besides; as it is typed, empty where nothing is wished.
export interface MoreWishes {
  arrivesBy: string // "18:00"
  beginsAt: string // "2026-12-24T08:00", by this device's clock
  durationMax: string // hours
  dry: boolean
  fewest: string
  notServices: string
  priceMax: string // in the currency's unit
  seats: string
  standing: boolean
}

export const noMoreWishes = (): MoreWishes => ({
  arrivesBy: '', beginsAt: '', durationMax: '', dry: false, fewest: '', notServices: '', priceMax: '', seats: '', standing: false,
})

export function wishesToo(more: MoreWishes, currencyExponent: number): Partial<NewWatchJob> {
  const without = numbersIn(more.notServices)
  const [hours, price, fewest] = [more.durationMax, more.priceMax, more.fewest].map((typed) => Number(typed) || 0)
  return {
    ...(more.arrivesBy ? { arrives_by: more.arrivesBy } : {}),
    ...(more.beginsAt ? { begins_at: new Date(more.beginsAt).toISOString().replace('.000', '') } : {}),
    ...(hours ? { duration_max_minutes: Math.round(hours! * 60) } : {}),
    // A small limit must not round to 0, which means any price.
    ...(price ? { price_max: Math.max(1, Math.round(price! * 10 ** currencyExponent)) } : {}),
    ...(fewest ? { fewest: Math.round(fewest!) } : {}),
    ...(without.length ? { not_services: without } : {}),
    ...(more.seats ? { seats: more.seats } : {}),
    ...(more.standing ? { standing: true } : {}),
    ...(more.dry ? { dry: true } : {}),
  }
}
