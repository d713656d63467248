import type { Grouping, ReportRow } from './reportRows'

type Unit = 'count' | 'money' | 'share' | 'seconds'
const ratio = (part: number, whole: number): number | undefined => (whole > 0 ? part / whole : undefined)
const measure = (unit: Unit, of: (row: ReportRow) => number | undefined) => ({ unit, of })

export const measures = {
  tasks: measure('count', (row) => row.tasks),
  DONE: measure('count', (row) => row.DONE),
  unsuccessful: measure('count', (row) => row.tasks - row.DONE),
  FAILED: measure('count', (row) => row.FAILED),
  EXPIRED: measure('count', (row) => row.EXPIRED),
  CANCELLED: measure('count', (row) => row.CANCELLED),
  retries: measure('count', (row) => row.attempts - row.begun),
  tickets: measure('count', (row) => row.tickets),
  successRate: measure('share', (row) => ratio(row.DONE, row.tasks)),
  errorRate: measure('share', (row) => ratio(row.FAILED + row.EXPIRED, row.tasks)),
  wait: measure('seconds', (row) => ratio(row.waitedMs / 1000, row.begun)),
  run: measure('seconds', (row) => ratio(row.workedMs / 1000, row.begun)),
  busy: measure('seconds', (row) => row.workedMs / 1000),
  fee: measure('money', (row) => row.fee / 10_000),
  fare: measure('money', (row) => row.fare / 10_000),
  feeRefunds: measure('money', (row) => row.feeRefunds / 10_000),
  fareRefunds: measure('money', (row) => row.fareRefunds / 10_000),
  netFee: measure('money', (row) => (row.fee - row.feeRefunds) / 10_000),
  netFare: measure('money', (row) => (row.fare - row.fareRefunds) / 10_000),
}
export type Measure = keyof typeof measures

export interface ReportKind {
  by: Grouping
  // Its rows lead to their figures by day, week or month.
  isRanking?: true
  // Stacked in the chart.
  bars: Measure[]
  // The first four are also the totals.
  columns: Measure[]
}

export const reportKinds = {
  execution: { by: 'day', bars: ['DONE', 'unsuccessful'], columns: ['tasks', 'successRate', 'wait', 'run', 'DONE', 'unsuccessful'] },
  terminals: { by: 'terminal', isRanking: true, bars: ['DONE', 'unsuccessful'], columns: ['tasks', 'successRate', 'busy', 'tickets', 'DONE', 'unsuccessful', 'run'] },
  users: { by: 'user', isRanking: true, bars: ['DONE', 'unsuccessful'], columns: ['tasks', 'successRate', 'fee', 'tickets', 'DONE', 'unsuccessful'] },
  revenue: { by: 'day', bars: ['netFee'], columns: ['netFee', 'netFare', 'fareRefunds', 'feeRefunds', 'fee', 'fare', 'tasks', 'tickets'] },
  errors: { by: 'type', bars: ['FAILED', 'EXPIRED', 'CANCELLED'], columns: ['FAILED', 'EXPIRED', 'CANCELLED', 'errorRate', 'retries', 'tasks'] },
} satisfies Record<string, ReportKind>
export type ReportName = keyof typeof reportKinds
