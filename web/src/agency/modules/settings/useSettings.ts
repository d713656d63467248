import { useResource, type Resource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import { everywhere, loadScopes, settingsApi, type Setting } from './api'

export interface ScopedSettings {
  scopes: string[]
  scope: string
  settings: Setting[]
}

// The settings of the scope in the page's address, or else of the widest one that the user administers.
export function useSettings(): { resource: Resource<ScopedSettings>; choose: (scope: string) => void } {
  const state = useUrlState({ scope: '' })
  let scopes: string[] | undefined
  const resource = useResource(
    async (signal) => {
      scopes ??= await loadScopes(signal)
      const scope = scopes.includes(state.scope) ? state.scope : (scopes[0] ?? everywhere)
      return { scopes, scope, settings: await settingsApi.list(scope, signal) }
    },
    { watch: () => state.scope },
  )
  return { resource, choose: (scope) => (state.scope = scope) }
}
