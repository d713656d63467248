import { i18n } from '@/i18n'
import { addDays, weekdayIndex, weekdayText } from '@/i18n/format'
import type { Days } from '../types'

// The days on which a service runs: weekdays within a range, plus and minus single dates.

export interface DaysValues {
  weekdays: number[]
  from: string
  until: string
  added: string[]
  removed: string[]
}

export const allWeekdays = [1, 2, 3, 4, 5, 6, 7]

export const daysValues = (days?: Days | null): DaysValues => ({
  weekdays: [...(days?.weekdays ?? allWeekdays)],
  from: days?.from ?? '',
  until: days?.until ?? '',
  added: [...(days?.added ?? [])],
  removed: [...(days?.removed ?? [])],
})

export const runsByPattern = ({ weekdays, from, until }: DaysValues, day: string) => weekdays.includes(weekdayIndex(day) + 1) && day >= from && (!until || day <= until)
export const runsOn = (days: DaysValues, day: string) => days.added.includes(day) || (runsByPattern(days, day) && !days.removed.includes(day))

// Makes the dates run or not, and keeps only the exceptions that this needs.
export function withDates(days: DaysValues, dates: string[], runs: boolean): DaysValues {
  const others = (list: string[]) => list.filter((day) => !dates.includes(day))
  const exceptions = dates.filter((day) => runsByPattern(days, day) !== runs)
  return { ...days, added: [...others(days.added), ...(runs ? exceptions : [])].sort(), removed: [...others(days.removed), ...(runs ? [] : exceptions)].sort() }
}

export function daysError({ weekdays, from, until, added }: DaysValues): string | undefined {
  if (from && until && until < from) return i18n.global.t('c.catalog.days.rangeOrder')
  return weekdays.length + added.length === 0 ? i18n.global.t('c.catalog.days.noDay') : undefined
}

// 1 is Monday, as 1 January 2024 was.
export const weekdayName = (weekday: number) => weekdayText(addDays('2024-01-01', weekday - 1))

export function weekdaysText(weekdays: number[]): string {
  const [first = 0, last = 0] = [Math.min(...weekdays), Math.max(...weekdays)]
  if (weekdays.length === 7) return i18n.global.t('c.catalog.days.daily')
  return weekdays.length > 2 && last - first + 1 === weekdays.length ? `${weekdayName(first)}–${weekdayName(last)}` : weekdays.map(weekdayName).join(' ')
}

export function daysText(days: Days): string {
  const { t } = i18n.global
  const { weekdays, from, until, added, removed } = daysValues(days)
  if (weekdays.length === 0) return added.length === 1 ? String(added[0]) : t('c.catalog.days.dates', added.length)
  const range = from && until ? `${from} – ${until}` : from ? t('c.catalog.days.fromDate', { from }) : until && t('c.catalog.days.untilDate', { until })
  const exceptions = [added.length > 0 && t('c.catalog.days.addedCount', added.length), removed.length > 0 && t('c.catalog.days.removedCount', removed.length)]
  return [weekdaysText(weekdays), range, ...exceptions].filter(Boolean).join(' · ')
}
