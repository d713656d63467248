import { get, getTextPage, post } from '@/api/client'
import type { Schemas } from '@/api/types'

export type ClosedDay = Schemas['ClosedDays']['days'][number]
export type Payout = Schemas['Payout']
export type Reversal = Schemas['Reversal']
export type FailedPayments = Schemas['FailedPayments']
export type ServiceFailure = Schemas['ServiceFailure']

export const financeApi = {
  closedDays: (cursor: string, signal?: AbortSignal) => get('/admin/closed-days', { query: { cursor, limit: 12, agency_funds: true }, signal }),
  closedDaysCsv: (cursor?: string) => getTextPage('/admin/closed-days.csv', { query: { cursor, limit: 366, agency_funds: true } }),
  payouts: (cursor: string, signal?: AbortSignal) => get('/admin/payouts', { query: { cursor }, signal }),
  reversals: (cursor: string, signal?: AbortSignal) => get('/admin/payouts', { query: { reversals_cursor: cursor }, signal }),
  retryPayout: (id: string) => post('/admin/payouts/{id}/retry', { path: { id } }),
  settlePayout: (id: string, reference: string, isChecked: boolean) =>
    post('/admin/payouts/{id}/settle', { path: { id }, body: { reference, ...(isChecked && { checked_at_provider: true }) } }),
  failedPayments: (cursor: string, signal?: AbortSignal) => get('/admin/failed-payments', { query: { cursor }, signal }),
  providerErrors: (signal?: AbortSignal) => get('/admin/service-failures', { signal }),
}
