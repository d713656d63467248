import { useI18n } from 'vue-i18n'
import type { Member } from './api'

// A member's roles in a few words. Roles other than the administrator's are shown by their ids.
export function useRoleText(): (member: Pick<Member, 'roles'>) => string {
  const { t } = useI18n()
  return ({ roles }) => {
    const names = roles.map(({ role, scope }) => (role === 'administrator' ? t(scope === '/' ? 'a.users.roles.super' : 'a.users.roles.administrator') : role))
    return [...new Set(names)].join(', ') || t('a.users.roles.user')
  }
}
