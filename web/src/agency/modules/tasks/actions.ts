import { useAccessStore } from '@/stores/access'
import { isFinished, type Task } from '../../shared/tasks'
import type { Batch } from './api'

export type Action = Batch['action']

const staffPermissions: Record<Action, string[]> = {
  cancel: ['cancelAgencyTask'],
  retry: ['retryTask'],
  priority: ['rankTask'],
  reassign: ['moveTask', 'listTerminals'],
}

export function allowedActions(isStaff: boolean): Action[] {
  if (!isStaff) return ['cancel', 'retry']
  const access = useAccessStore()
  return (Object.keys(staffPermissions) as Action[]).filter((action) => ['runAgencyTaskBatch', ...staffPermissions[action]].every(access.may))
}

// Whether an action makes sense for a task in its state. The server has the last word.
export function appliesTo(action: Action, { state, parts }: Task): boolean {
  if (action === 'retry') return (state === 'FAILED' || state === 'EXPIRED') && parts === 0
  if (action === 'reassign') return state === 'PENDING' || state === 'ASSIGNED' || state === 'RETRY_WAIT'
  return !isFinished(state) && state !== 'MANUAL'
}
