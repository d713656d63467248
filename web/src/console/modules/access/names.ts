import { i18n, locale } from '@/i18n'
import type { Permission, Role } from './api'

export const roleTitle = (role: Role) => (locale.value === 'en' ? role.title_en : role.title_zh)

export const permissionTitle = (permission: Permission) => (locale.value === 'en' ? permission.text_en : permission.text_zh)

// The id of a role or an API client, from what was typed.
export const cleanId = (typed: string) => typed.normalize('NFKC').trim().toLowerCase()

// Saving under an id that is taken would replace its owner, so the form refuses it.
export function idError(typed: string, least: number, taken: readonly string[]): string | false {
  const id = cleanId(typed)
  if (id.length < least || !/^[a-z][a-z0-9-]{0,31}$/.test(id)) return i18n.global.t('c.access.idHint', { least })
  return taken.includes(id) && i18n.global.t('c.access.idTaken')
}
