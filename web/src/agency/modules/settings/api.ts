import { get, put, remove } from '@/api/client'
import { api } from '@/api/endpoints'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type Setting = Schemas['AgencySetting']

export const everywhere = '/'

const pathOf = (key: string, scope: string): string => `/admin/agency/settings/${encodeURIComponent(key)}?${new URLSearchParams({ scope })}`

export const settingsApi = {
  list: async (scope: string, signal?: AbortSignal) => (await get<Schemas['AgencySettings']>('/admin/agency/settings', { scope }, signal)).settings,
  set: (key: string, scope: string, value: string) => put<Setting>(pathOf(key, scope), { value }),
  reset: (key: string, scope: string) => remove(pathOf(key, scope)),
}

// The scopes whose settings the user may see, widest first: those of their grants, and of the offices within.
export async function loadScopes(signal: AbortSignal): Promise<string[]> {
  const [{ grants }, offices] = await Promise.all([
    api.permissions(),
    get<Schemas['AgencyOffices']>('/admin/agency/offices', undefined, signal).then(({ offices }) => offices, () => []),
  ])
  const granted = [...new Set(grants.filter(({ role }) => role !== 'customer').map(({ scope }) => scope))]
  // Only the server knows which of several roles includes the permission.
  const isAllowed = (scope: string) => settingsApi.list(scope, signal).then(() => true, () => false)
  const answers = granted.length > 1 ? await Promise.all(granted.map(isAllowed)) : [true]
  const roots = granted.filter((_, i) => answers[i])
  const isWithin = (scope: string) => roots.some((root) => root === everywhere || scope.startsWith(`${root}/`))
  const withParents = (scope: string) => scope.split('/').slice(1).map((_, i, names) => `/${names.slice(0, i + 1).join('/')}`)
  return [...new Set([...roots, ...offices.flatMap(({ scope }) => withParents(scope)).filter(isWithin)])].sort()
}
