import { get, post } from '@/api/client'
import { asProblem } from '@/api/problem'
import type { components } from '@/api/schema'
import { download } from '@/console/ui/download'
import { locale } from '@/i18n'
import { listOwnTerminals, listTerminals, type OwnTerminal } from '../terminals/api'

type Schemas = components['schemas']
export type TaskDetail = Schemas['AgencyTaskDetail']
export type Batch = Schemas['AgencyTaskBatch']
export type BatchResult = Schemas['AgencyTaskBatchResults']['results'][number]
export type Settlement = Schemas['AgencySettling']
export type TaskQuery = Record<string, string | number | undefined>
export type TerminalChoice = Pick<OwnTerminal, 'terminal_id' | 'office' | 'pid' | 'name' | 'mode' | 'online'>

const root = (isStaff: boolean): string => (isStaff ? '/admin/agency' : '/agency')
const tasksPath = (isStaff: boolean): string => (isStaff ? '/admin/agency/tasks' : '/tasks')
const taskPath = (id: string, isStaff: boolean): string => `${tasksPath(isStaff)}/${encodeURIComponent(id)}`

export const listTasks = (query: TaskQuery, isStaff: boolean, signal?: AbortSignal) => get<Schemas['AgencyTasks']>(tasksPath(isStaff), query, signal)
export const getTask = (id: string, isStaff: boolean, signal?: AbortSignal) => get<TaskDetail>(taskPath(id, isStaff), undefined, signal)
export const cancelTask = (id: string, isStaff: boolean) => post<undefined>(`${taskPath(id, isStaff)}/cancel`, undefined)
export const retryOwnTask = (id: string) => post<Schemas['AgencyTaskName']>(`${taskPath(id, false)}/retry`, undefined)
// A task in review runs again itself, and then the answer is empty.
export const retryTask = (id: string, reason: string) => post<Schemas['AgencyTaskName'] | undefined>(`${taskPath(id, true)}/retry`, { reason })
export const settleTask = (id: string, settlement: Settlement) => post<undefined>(`${taskPath(id, true)}/settle`, settlement)
export const runBatch = async (batch: Batch, isStaff: boolean): Promise<BatchResult[]> =>
  (await post<Schemas['AgencyTaskBatchResults']>(`${root(isStaff)}/task-batches`, batch)).results
export const exportTasks = (query: TaskQuery, format: 'xlsx' | 'csv', isStaff: boolean): Promise<void> =>
  download(`${root(isStaff)}/exports/tasks`, `tasks.${format}`, { ...query, format, lang: locale.value })
export const listTerminalChoices = async (isStaff: boolean, signal: AbortSignal): Promise<TerminalChoice[]> =>
  isStaff ? (await listTerminals({}, signal)).terminals : listOwnTerminals(signal)

// An administrator's own tasks may lie outside the part that they administer.
export async function findTask(id: string, mayBeStaff: boolean, signal?: AbortSignal): Promise<{ task: TaskDetail; isStaff: boolean }> {
  try {
    return { task: await getTask(id, mayBeStaff, signal), isStaff: mayBeStaff }
  } catch (error) {
    if (!mayBeStaff || signal?.aborted || asProblem(error).code !== 'unknown_job') throw error
    return findTask(id, false, signal)
  }
}

// The whole result, which comes in parts of 256 KiB.
export async function getWholeResult(id: string, isStaff: boolean): Promise<Blob> {
  const parts: BlobPart[] = []
  for (let offset: number | null = 0; offset !== null; ) {
    const { part, next }: Schemas['AgencyResultPart'] = await get(`${taskPath(id, isStaff)}/result`, { offset })
    parts.push(Uint8Array.from(atob(part), (byte) => byte.charCodeAt(0)))
    offset = next
  }
  return new Blob(parts)
}
