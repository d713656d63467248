import type { DayRange } from '@/console/modules/reports/ranges'
import { addDays, daysBetween, weekdayIndex } from '@/i18n/format'
import type { Statistics } from './api'

export const periods = ['day', 'week', 'month'] as const
export type Period = (typeof periods)[number]
export type Grouping = Period | 'type' | 'terminal' | 'office' | 'user' | 'source'
export const isPeriod = (by: Grouping): by is Period => (periods as readonly string[]).includes(by)

const zeros = { tasks: 0, DONE: 0, FAILED: 0, EXPIRED: 0, CANCELLED: 0, attempts: 0, tickets: 0, fee: 0, fare: 0, feeRefunds: 0, fareRefunds: 0, begun: 0, waitedMs: 0, workedMs: 0 }
// The sums of one period, user, terminal and so on. Money is in units of 0.0001, so that it adds up exactly.
export type ReportRow = typeof zeros & { key: string }
type Sum = Statistics['rows'][number] | NonNullable<Statistics['refunds']>[number]

const filledDaysMax = 3_660
const units = (amount: string): number => Math.round(Number(amount) * 10_000)

function add(row: ReportRow, sum: Sum): ReportRow {
  if (!('tasks' in sum)) {
    row.feeRefunds += units(sum.fee)
    row.fareRefunds += units(sum.fare)
    return row
  }
  row.tasks += sum.tasks
  if (sum.outcome && sum.outcome in zeros) row[sum.outcome as 'DONE'] += sum.tasks
  row.attempts += sum.attempts
  row.tickets += sum.tickets
  row.fee += units(sum.fee)
  row.fare += units(sum.fare)
  row.begun += sum.begun
  row.waitedMs += sum.waited_ms
  row.workedMs += sum.worked_ms
  return row
}

const periodStart = (day: string, by: Period): string => ({ day, week: addDays(day, -weekdayIndex(day)), month: `${day.slice(0, 8)}01` })[by]
const keyOf = (sum: Sum, by: Grouping): string => (isPeriod(by) ? sum.begins?.slice(0, 10) : sum[by === 'terminal' ? 'terminal_id' : by]) ?? ''

// One row per group from sums by group and outcome. Periods without tasks get a row too, so a chart has no gaps.
export function reportRows(sums: Sum[], by: Grouping, range: DayRange): ReportRow[] {
  const rows = new Map<string, ReportRow>()
  const rowOf = (key: string): ReportRow => rows.get(key) ?? rows.set(key, { ...zeros, key }).get(key)!
  if (isPeriod(by) && daysBetween(range.from, range.until) <= filledDaysMax) {
    for (let day = range.from; day <= range.until; day = addDays(day, 1)) rowOf(periodStart(day, by))
  }
  for (const sum of sums) add(rowOf(keyOf(sum, by)), sum)
  return [...rows.values()]
}

export const totalOf = (sums: Sum[]): ReportRow => sums.reduce(add, { ...zeros, key: '' })
