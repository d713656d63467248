import { createSharedComposable } from '@vueuse/core'
import { useLive } from '@/agency/shared/live'
import { useResource, type Resource } from '@/console/composables/useResource'
import { listOwnTerminals, type OwnTerminal } from './api'

// The terminals of the user's offices. Other users' tasks change their load without an event, hence the timer.
export const useOwnTerminals = createSharedComposable((): Resource<OwnTerminal[]> => {
  const terminals = useResource(listOwnTerminals, { refreshMs: 15_000 })
  useLive(['terminal', 'task'], terminals.reload, 2_000)
  return terminals
})
