import { getCurrentScope, ref, shallowRef, type Ref } from 'vue'
import { asProblem, type Problem } from '@/api/problem'
import { syncAccountTrips } from '@/features/offline/offlineSync'
import { useSettingsStore } from '@/stores/settings'
import { coalesced } from './coalesced'
import { useTripChanges } from './useTripChanges'

interface Source {
  load: () => Promise<unknown>
  // Shows the copy on this device and returns when it was saved, if there is one.
  restore?: () => Promise<string | undefined>
  isGuest?: () => boolean
}

interface LiveLoad {
  problem: Ref<Problem | undefined>
  // Set while the server cannot be reached: the time of what is shown.
  offlineSince: Ref<string | undefined>
  reload: () => Promise<void>
}

// At a gate with a weak signal, nobody waits for a request to time out.
const restoreAfterMs = 1500

const isUnreachable = ({ code, status }: Problem): boolean => status >= 500 || code === 'network_failure' || code === 'unexpected_answer'

// Loads a page's data now and after every change of the account's trips, and falls back on the saved copy.
export function useLiveLoad({ load, restore, isGuest }: Source): LiveLoad {
  const settings = useSettingsStore()
  const problem = shallowRef<Problem>()
  const offlineSince = ref<string>()
  const scope = getCurrentScope()
  let loadedAt: string | undefined

  async function showSavedCopy(): Promise<void> {
    if (loadedAt) return
    const savedAt = await restore?.()
    if (!loadedAt) offlineSince.value = savedAt
  }

  const reload = coalesced(async () => {
    // A list that was left would replace the open booking by one without its remedies.
    if (scope?.active === false) return
    try {
      await load()
      loadedAt = new Date().toISOString()
      // The server is back, so the stream need not wait for its next attempt.
      if (offlineSince.value) reconnect()
      problem.value = offlineSince.value = undefined
      if (settings.problem) void settings.load()
    } catch (error) {
      const failure = asProblem(error)
      if (isUnreachable(failure)) await showSavedCopy()
      offlineSince.value = isUnreachable(failure) ? (loadedAt ?? offlineSince.value) : undefined
      problem.value = offlineSince.value ? undefined : failure
    }
  })

  const timer = setTimeout(() => void showSavedCopy(), navigator.onLine ? restoreAfterMs : 0)
  void reload().then(() => clearTimeout(timer))
  const reconnect = useTripChanges(() => {
    void reload()
    if (!isGuest?.()) void syncAccountTrips()
  }, isGuest)
  return { problem, offlineSince, reload }
}
