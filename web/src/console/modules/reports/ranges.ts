import { addDays, weekdayIndex } from '@/i18n/format'

export interface DayRange {
  from: string
  until: string
}

function monthAround(day: string): DayRange {
  const from = `${day.slice(0, 8)}01`
  return { from, until: addDays(`${addDays(from, 31).slice(0, 8)}01`, -1) }
}

// The ready-made ranges, by message key. The first is the default. Load looks ahead, and sales look back.
export function presetRanges(today: string, looksAhead: boolean): [[string, DayRange], ...[string, DayRange][]] {
  const days = (from: number, until: number) => ({ from: addDays(today, from), until: addDays(today, until) })
  const month = monthAround(today)
  const lastMonth = monthAround(addDays(month.from, -1))
  if (looksAhead) return [['next30', days(0, 29)], ['today', days(0, 0)], ['next7', days(0, 6)], ['last7', days(-6, 0)], ['thisMonth', month], ['lastMonth', lastMonth]]
  const monday = -weekdayIndex(today)
  return [
    ['last30', days(-29, 0)], ['today', days(0, 0)], ['yesterday', days(-1, -1)], ['last7', days(-6, 0)], ['lastWeek', days(monday - 7, monday - 1)],
    ['thisMonth', { from: month.from, until: today }], ['lastMonth', lastMonth], ['thisYear', { from: `${today.slice(0, 4)}-01-01`, until: today }],
  ]
}
