import { asProblem } from '@/api/problem'
import type { Task } from '../../shared/tasks'
import { findTask, listTasks, type TaskQuery } from './api'
import { typedCode } from './filters'

export const matchesShown = 8

// What a typed text may be. T12345 is both a task id and a PNR, and anything may be a request id.
export function searchKeys(text: string): { id?: string; pnr?: string; requestId: string } {
  const code = typedCode(text)
  const number = /^#?T?([1-9]\d{0,17})$/.exec(code)?.[1]
  return { id: number && `T${number}`, pnr: /^[A-Z0-9]{5,6}$/.test(code) ? code : undefined, requestId: text.trim() }
}

export async function searchTasks(text: string, isStaff: boolean, signal: AbortSignal): Promise<Task[]> {
  const { id, pnr, requestId } = searchKeys(text)
  const list = async (query: TaskQuery) => (await listTasks({ ...query, limit: matchesShown }, isStaff, signal)).tasks
  const byId = (taskId: string) =>
    findTask(taskId, isStaff, signal).then(({ task }) => [task], (error: unknown) => {
      if (signal.aborted || asProblem(error).code !== 'unknown_job') throw error
      return []
    })
  const found = await Promise.all([id ? byId(id) : [], pnr ? list({ pnr }) : [], requestId ? list({ request_id: requestId }) : []])
  return [...new Map(found.flat().map((task): [string, Task] => [task.task_id, task])).values()]
}
