import { ApiError } from '@/api/problem'
import { i18n } from '@/i18n'
import { confirmAction } from '../../composables/confirm'
import { accessApi, type Grant } from './api'

// The API only says "not allowed" for the last administrator.
function explained(error: unknown): never {
  if (!(error instanceof ApiError) || error.problem.field !== 'last_administrator') throw error
  const text = i18n.global.t('c.access.staff.lastAdministrator')
  throw new ApiError({ ...error.problem, text: { zh: text, en: text } })
}

// Asks first. True once the role is revoked.
export function revokeGrant(grant: Grant, roleTitle: string): Promise<boolean> {
  const action = i18n.global.t('c.access.staff.revoke')
  const text = i18n.global.t('c.access.staff.revokeText', { name: grant.username, role: roleTitle })
  return confirmAction({ heading: action, text, action, danger: true, run: () => accessApi.revoke(grant.grant_id).catch(explained) })
}
