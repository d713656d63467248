import { get, post } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type Job = Schemas['Job']
export type JobAction = 'run' | 'pause' | 'resume'
export type Email = Schemas['Letter']
export type AuditEntry = Schemas['LogbookEntry']

export const systemApi = {
  jobs: (signal?: AbortSignal) => get<{ jobs: Job[] }>('/admin/jobs', undefined, signal),
  controlJob: (name: string, action: JobAction) => post<Job>(`/admin/jobs/${encodeURIComponent(name)}/${action}`, undefined),
  emails: (status: string, cursor: string, signal?: AbortSignal) => get<Schemas['LettersPage']>('/admin/letters', { status, cursor, limit: 50 }, signal),
  controlEmail: (id: string, action: 'retry' | 'drop') => post<void>(`/admin/letters/${encodeURIComponent(id)}/${action}`, undefined),
  auditLog: (cursor: string, signal?: AbortSignal) => get<Schemas['LogbookPage']>('/admin/logbook', { cursor, limit: 50 }, signal),
  checkpoint: () => get<Schemas['LogbookCheckpoint']>('/admin/logbook/checkpoint'),
}
