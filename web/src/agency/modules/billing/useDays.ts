import { instantIn } from '@/console/composables/zonedTime'
import { presetRanges, type DayRange } from '@/console/modules/reports/ranges'
import { addDays } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'

export interface Days {
  zone: string
  today: string
  // The first is the default.
  presets: [[string, DayRange], ...[string, DayRange][]]
  // The API's `from` and `until` for these days, both included. What is no day is left open.
  instants: (range: DayRange) => { from?: string; until?: string }
}

export const isDay = (text: string): boolean => /^(19[7-9]|2[01]\d)\d-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text))

// Calendar days in the operator's time zone.
export function useDays(): Days {
  const zone = useSettingsStore().settings?.zone ?? 'Asia/Shanghai'
  const today = new Date().toLocaleDateString('sv-SE', { timeZone: zone })
  const start = (day: string, later: number): string | undefined => (isDay(day) ? instantIn(zone, `${addDays(day, later)}T00:00`) : undefined)
  return { zone, today, presets: presetRanges(today, false), instants: ({ from, until }) => ({ from: start(from, 0), until: start(until, 1) }) }
}
