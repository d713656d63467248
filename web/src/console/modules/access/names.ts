import { i18n, locale } from '@/i18n'
import type { Invitation, Permission, PermissionGroup, Role } from './api'

export const roleTitle = (role: Pick<Role, 'title_en' | 'title_zh'>) => (locale.value === 'en' ? role.title_en : role.title_zh)

export const permissionTitle = (permission: Permission) => (locale.value === 'en' ? permission.text_en : permission.text_zh)

export const invitedRole = ({ role_en, role_zh }: Invitation): string => roleTitle({ title_en: role_en, title_zh: role_zh })

// The groups that have any of these permissions.
export function inGroups(permissions: readonly Permission[], groups: readonly PermissionGroup[] = []): { name: string; title: string; members: Permission[] }[] {
  return groups
    .map((group) => ({ name: group.name, title: roleTitle(group), members: permissions.filter(({ name }) => group.permissions.includes(name)) }))
    .filter(({ members }) => members.length > 0)
}

// The id of a role or an API client, from what was typed.
export const cleanId = (typed: string) => typed.normalize('NFKC').trim().toLowerCase()

// Saving under an id that is taken would replace its owner, so the form refuses it.
export function idError(typed: string, least: number, taken: readonly string[]): string | false {
  const id = cleanId(typed)
  if (id.length < least || !/^[a-z][a-z0-9-]{0,31}$/.test(id)) return i18n.global.t('c.access.idHint', { least })
  return taken.includes(id) && i18n.global.t('c.access.idTaken')
}
