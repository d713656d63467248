import { get, post } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Job = Schemas['Job']
export type JobAction = 'run' | 'pause' | 'resume'
export type Email = Schemas['Letter']
export type AuditEntry = Schemas['LogbookEntry']

export const systemApi = {
  jobs: (signal?: AbortSignal) => get('/admin/jobs', { signal }),
  controlJob: (name: string, action: JobAction) => post(`/admin/jobs/{name}/${action}`, { path: { name } }),
  emails: (status: string, cursor: string, signal?: AbortSignal) => get('/admin/letters', { query: { status, cursor, limit: 50 }, signal }),
  controlEmail: (id: string, action: 'retry' | 'drop') => post(`/admin/letters/{id}/${action}`, { path: { id } }),
  auditLog: (query: Record<'cursor' | 'view' | 'user' | 'order' | 'day', string>, signal?: AbortSignal) => get('/admin/logbook', { query: { ...query, limit: 50 }, signal }),
  checkpoint: () => get('/admin/logbook/checkpoint'),
}
