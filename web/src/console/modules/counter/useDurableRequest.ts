import { computed, shallowRef } from 'vue'
import { newKey } from '@/api/key'
import { ApiError, unexpectedProblem } from '@/api/problem'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { findRequest, forgetRequest, storeRequest } from './storedRequests'

// The server has decided against it. After any other failure the request may have taken effect.
export function isRefusal(error: unknown): boolean {
  if (!(error instanceof ApiError) || error.problem.code === unexpectedProblem.code) return false
  const { status } = error.problem
  return status >= 400 && status < 500 && ![401, 408, 429].includes(status)
}

// A read-only server does nothing, but it may have done an earlier attempt.
const isReadOnly = (error: unknown) => error instanceof ApiError && ['server_replaced', 'data_files_lost'].includes(error.problem.code)

interface DurableOptions {
  isHarmless?: boolean
  keptMs?: number
}

// A request that is stored with its idempotency key before it is sent, and until `finish`. After a lost
// response or a reload it can be sent again unchanged, so it takes effect once and its result is not lost.
// One that was never answered waits for `retry`, unless it `isHarmless`.
export function useDurableRequest<Body, Result>(name: string, call: (body: Body, key: string) => Promise<Result>, { isHarmless = false, keptMs }: DurableOptions = {}) {
  const found = findRequest<Body>(name, keptMs)
  const stored = shallowRef(found)
  const result = shallowRef<Result>()
  let triedKey = found?.key

  const { run: retry, pending, problem } = useAsyncAction(async () => {
    const request = stored.value
    if (!request) return
    const isFirstAttempt = triedKey !== request.key
    triedKey = request.key
    try {
      const answer = await call(request.body, request.key)
      storeRequest(name, { ...request, isAnswered: true })
      result.value = answer
    } catch (error) {
      if (isRefusal(error) || (isFirstAttempt && isReadOnly(error))) finish()
      throw error
    }
  })

  function finish() {
    forgetRequest(name)
    stored.value = problem.value = undefined
  }

  function send(body: Body) {
    stored.value ??= { key: newKey(), body, sentAt: Date.now() }
    storeRequest(name, stored.value)
    return retry()
  }

  const isResumed = computed(() => found !== undefined && stored.value === found)
  const isUncertain = computed(() => stored.value !== undefined && !pending.value && result.value === undefined)

  if (found && (isHarmless || found.isAnswered)) void retry()
  return { send, retry, finish, result, pending, problem, resumed: found?.body, isResumed, isUncertain }
}
