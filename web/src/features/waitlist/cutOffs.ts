import { serverNow } from '@/api/clock'
import type { NewWaiting } from '@/api/types'

// A waitlist deadline, as a time before departure.
export interface CutOff {
  code: NonNullable<NewWaiting['cut_off']>
  unit: 'minutes' | 'hours' | 'days'
  count: number
}

function cutOffOf(minutes: number): CutOff {
  const [unit, suffix, count] = minutes % 1440 === 0 ? (['days', 'd', minutes / 1440] as const) : minutes % 60 === 0 ? (['hours', 'h', minutes / 60] as const) : (['minutes', 'min', minutes] as const)
  return { code: `${count}${suffix}` as CutOff['code'], unit, count }
}

// Of the server's deadlines, those that have not passed for any of the departures.
export const openCutOffs = (minutes: readonly number[], departures: readonly string[]): CutOff[] =>
  minutes.filter((before) => departures.every((at) => serverNow() + before * 60_000 < Date.parse(at))).map(cutOffOf)
