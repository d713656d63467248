import { api } from '@/api/endpoints'
import { useResource, type Resource } from '@/console/composables/useResource'

// The widest scope in which the signed-in user has a staff role: `/` for a super admin, null without a role.
export function useOwnScope(): Resource<string | null> {
  return useResource(async () => {
    const scopes = (await api.permissions()).grants.filter(({ role }) => role !== 'customer').map(({ scope }) => scope)
    return scopes.sort((a, b) => a.length - b.length)[0] ?? null
  })
}
