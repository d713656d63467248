import { onScopeDispose, ref, watch } from 'vue'
import { readEvents } from '@/api/eventStream'
import { ApiError } from '@/api/problem'
import { useSessionStore } from '@/stores/session'

const firstRetryMs = 500
const lastRetryMs = 5000
const refusedRetryMs = 30_000
const guestPollMs = 3000

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

// Without a stream, because the server is away or has too many, each retry doubles as a poll.
async function followStream(onChange: () => void, signal: AbortSignal): Promise<void> {
  let retryMs = firstRetryMs
  while (!signal.aborted) {
    let hasConnected = false
    const problem = await readEvents('/trips/events', signal, () => {
      hasConnected = true
      onChange()
    }).catch((error: unknown) => (error instanceof ApiError ? error.problem : undefined))
    if (!hasConnected && !signal.aborted) onChange()
    retryMs = hasConnected ? firstRetryMs : Math.min(retryMs * 2, lastRetryMs)
    await pause((problem?.code === 'too_many_streams' ? refusedRetryMs : retryMs) * (0.5 + Math.random()))
  }
}

async function poll(onChange: () => void, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    onChange()
    await pause(guestPollMs)
  }
}

// Calls `onChange` when an order, its train or a watch job may have changed, also after any gap in the connection.
// A hidden tab holds no connection. Guests have no stream, and poll. Returns a function that reconnects at once.
export function useTripChanges(onChange: () => void, isGuest: () => boolean = () => false): () => void {
  const session = useSessionStore()
  const restarts = ref(0)
  const restart = (): void => void ++restarts.value

  watch(
    [restarts, isGuest, () => session.username],
    ([, guest], _before, onCleanup) => {
      if (document.visibilityState !== 'visible' || !(guest || session.signedIn)) return
      const controller = new AbortController()
      onCleanup(() => controller.abort())
      void (guest ? poll : followStream)(onChange, controller.signal)
    },
    { immediate: true },
  )

  const listening = new AbortController()
  document.addEventListener('visibilitychange', restart, { signal: listening.signal })
  addEventListener('online', restart, { signal: listening.signal })
  addEventListener('offline', restart, { signal: listening.signal })
  onScopeDispose(() => listening.abort())
  return restart
}
