import { allowedTypes, type TaskType } from '../../shared/tasks'
import type { Member } from './api'

export type Reason = 'granted' | 'byRole' | 'disabled' | 'waiting' | 'notSelected' | 'noRole'

export const statusOf = (member: Member): Member['status'] => (member.account_disabled ? 'disabled' : member.status)

// Why the member may, or may not, submit this operation.
export function reasonFor(member: Member, type: TaskType): Reason {
  if (member.operations.includes(type)) return member.granted ? 'granted' : 'byRole'
  const status = statusOf(member)
  if (status !== 'active') return status
  return allowedTypes(member.types).includes(type) ? 'noRole' : 'notSelected'
}

// An active member whom neither an administrator nor a role has granted anything is as good as waiting.
export const needsApproval = (member: Member): boolean =>
  statusOf(member) === 'waiting' || (statusOf(member) === 'active' && !member.granted && member.operations.length === 0)
