import { computed, shallowRef } from 'vue'
import { newKey } from '@/api/key'
import { ApiError } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useSessionStore } from '@/stores/session'

interface Stored<Body> {
  key: string
  body: Body
}

// Keys belong to one account, so another clerk in the same tab must not resume a request.
export const counterStorageKey = (name: string) => `chepiao.counter.${useSessionStore().username}.${name}`

export const hasOpenRequest = (name: string) => sessionStorage.getItem(counterStorageKey(name)) !== null

// The server has decided against it. After any other failure the request may have taken effect.
export function isRefusal(error: unknown): boolean {
  const status = error instanceof ApiError ? error.problem.status : 0
  return status >= 400 && status < 500 && status !== 401 && status !== 429
}

// A request that is stored with its idempotency key before it is sent, and until `finish`. After a lost
// response or a reload it is sent again unchanged, so it takes effect once and its result is not lost.
export function useDurableRequest<Body, Result>(name: string, call: (body: Body, key: string) => Promise<Result>) {
  const storageKey = counterStorageKey(name)
  const stored = shallowRef<Stored<Body> | undefined>(JSON.parse(sessionStorage.getItem(storageKey) ?? 'null') ?? undefined)
  const result = shallowRef<Result>()
  const found = stored.value

  function finish() {
    sessionStorage.removeItem(storageKey)
    stored.value = undefined
  }

  const { run: retry, pending, problem } = useAsyncAction(async () => {
    if (!stored.value) return
    try {
      result.value = await call(stored.value.body, stored.value.key)
    } catch (error) {
      if (isRefusal(error)) finish()
      throw error
    }
  })

  function send(body: Body) {
    stored.value ??= { key: newKey(), body }
    sessionStorage.setItem(storageKey, JSON.stringify(stored.value))
    return retry()
  }

  const isResumed = computed(() => found !== undefined && stored.value === found)
  const isUncertain = computed(() => stored.value !== undefined && problem.value !== undefined)

  if (found) void retry()
  return { send, retry, finish, result, pending, problem, resumed: found?.body, isResumed, isUncertain }
}
