import { get, post, put, remove } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'
import { download } from '../../ui/download'
import type { ReportName } from './reportKinds'

export type ReportQuery = Query<`/admin/reports/${ReportName}`>
export type Schedule = Schemas['ReportSchedule']
export type NewSchedule = Schemas['NewReportSchedule']

export const fileFormats = ['xlsx', 'csv', 'pdf'] as const

export const reportsApi = {
  report: (name: ReportName, query: ReportQuery, signal?: AbortSignal) => get(`/admin/reports/${name}`, { query, signal }),
  save: (name: ReportName, query: ReportQuery) => download(`/admin/reports/${name}`, `${name}_${query.from}_${query.until}.${query.format}`, { query }),
  schedules: (signal?: AbortSignal) => get('/admin/report-schedules', { signal }),
  putSchedule: (id: string, body: NewSchedule) => put('/admin/report-schedules/{id}', { path: { id }, body }),
  deleteSchedule: (id: string) => remove('/admin/report-schedules/{id}', { path: { id } }),
  sendNow: (id: string, key: string) => post('/admin/report-schedules/{id}/send', { path: { id }, key }),
}
