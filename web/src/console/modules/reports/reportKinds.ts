import type { components } from '@/api/schema'

export type Report = components['schemas']['Report']
export type ReportName = Report['report']
export type Figures = Report['totals']
export type Field = keyof Figures
export type Filter = 'channel' | 'method' | 'class' | 'origin' | 'destination' | 'train'

interface ReportKind {
  permission: string
  // What a row can stand for; the default comes first.
  groupings: [Report['by'], ...Report['by'][]]
  filters: Filter[]
  // Bars, of one unit, and a line with an axis of its own.
  bars: [Field, ...Field[]]
  line?: Field
}

const salesFilters: Filter[] = ['channel', 'method', 'class']

export const reportKinds: Record<ReportName, ReportKind> = {
  'sales': { permission: 'getSalesReport', groupings: ['period', 'train', 'line', 'carrier', 'class', 'channel', 'method'], filters: salesFilters, bars: ['revenue'], line: 'tickets' },
  'revenue': { permission: 'getRevenueReport', groupings: ['period', 'class', 'channel', 'method'], filters: salesFilters, bars: ['revenue', 'fees'] },
  'refunds': { permission: 'getRefundsReport', groupings: ['period', 'cause', 'class', 'channel', 'method'], filters: salesFilters, bars: ['refunded'], line: 'refunded_tickets' },
  'channels': { permission: 'getChannelsReport', groupings: ['channel', 'method'], filters: salesFilters, bars: ['revenue'] },
  'tenders': { permission: 'getTendersReport', groupings: ['tender', 'period'], filters: [], bars: ['takings'] },
  'origin-destination': { permission: 'getOriginDestinationReport', groupings: ['pair'], filters: ['origin', 'destination'], bars: ['tickets'] },
  'segment-load': { permission: 'getSegmentLoadReport', groupings: ['departure', 'period'], filters: ['train'], bars: ['load_permille'] },
  'unmet-demand': { permission: 'getUnmetDemandReport', groupings: ['pair', 'period'], filters: ['origin', 'destination'], bars: ['unmet'] },
  'tax': { permission: 'getTaxReport', groupings: ['period'], filters: ['method'], bars: ['net', 'tax'] },
  'products': { permission: 'getProductsReport', groupings: ['product', 'passenger_type'], filters: ['channel', 'method'], bars: ['revenue'] },
  'vouchers': { permission: 'getVouchersReport', groupings: ['period'], filters: [], bars: ['outstanding'] },
  'staff': { permission: 'getStaffReport', groupings: ['employee', 'period'], filters: [], bars: ['voided', 'refunded', 'goodwill_given'] },
}
export const reportNames = Object.keys(reportKinds) as ReportName[]

// The filters that the server takes with this grouping. `departure` is the one whose segments are shown.
export function filtersOf(name: ReportName, by: string, departure: string): Filter[] {
  if (departure) return ['class']
  if (by === 'train' || by === 'line' || by === 'carrier' || (name === 'unmet-demand' && by === 'period')) return []
  return reportKinds[name].filters
}

// Long rankings can be sorted by their figures only.
export function isSortable({ by, subject }: Report, field: Field, isNumeric: boolean): boolean {
  if (by === 'departure' && !subject) return field === 'peak_permille' || field === 'load_permille'
  return isNumeric || field === 'from'
}
