import { get, post, put, remove } from '@/api/client'
import { newKey } from '@/api/key'
import type { components } from '@/api/schema'
import { download } from '../../ui/download'
import type { Report, ReportName } from './reportKinds'

type Schemas = components['schemas']
type Query = Record<string, string | undefined>
export type Schedule = Schemas['ReportSchedule']
export type NewSchedule = Schemas['NewReportSchedule']

export const fileFormats = ['xlsx', 'csv', 'pdf'] as const

const schedule = (id: string) => `/admin/report-schedules/${encodeURIComponent(id)}`

export const reportsApi = {
  report: (name: ReportName, query: Query, signal?: AbortSignal) => get<Report>(`/admin/reports/${name}`, query, signal),
  save: (name: ReportName, query: Query) => download(`/admin/reports/${name}`, `${name}_${query['from']}_${query['until']}.${query['format']}`, query),
  schedules: (signal?: AbortSignal) => get<Schemas['ReportSchedules']>('/admin/report-schedules', undefined, signal),
  putSchedule: (id: string, body: NewSchedule) => put<Schedule>(schedule(id), body),
  deleteSchedule: (id: string) => remove(schedule(id)),
  sendNow: (id: string) => post<Schemas['ReportDays']>(`${schedule(id)}/send`, undefined, newKey()),
}
