import type { Member } from '../users/api'
import { needsApproval } from '../users/rights'

// What keeps the signed-in account from submitting tasks, as a key of `a.profile.notices`.
export function noticeFor(member: Member | null): 'none' | 'waiting' | 'disabled' | undefined {
  if (!member) return 'none'
  if (member.status === 'disabled') return 'disabled'
  return needsApproval(member) ? 'waiting' : undefined
}
