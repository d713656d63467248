import { onScopeDispose, shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import { followEvents } from '@/api/eventStream'
import type { DeviceSignIn } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useSessionStore } from '@/stores/session'

// Should the stream of events be refused.
const askAgainMs = 3_000

// Asks another device to sign this one in, and waits for its answer.
export function useDeviceSignIn(done: () => void) {
  const session = useSessionStore()
  const asked = shallowRef<DeviceSignIn>()
  let events: AbortController | undefined
  let timer: ReturnType<typeof setInterval> | undefined

  function stop() {
    events?.abort()
    clearInterval(timer)
  }

  const { run: claim, problem: refusal } = useAsyncAction(async () => {
    if (!asked.value) return
    const { sign_in_id: id, secret } = asked.value
    try {
      const answer = await api.claimSession(id, secret)
      if (!('token' in answer)) return
      stop()
      await session.adopt(answer)
      done()
    } catch (error) {
      // Refused or over: nobody will answer any more.
      stop()
      throw error
    }
  })

  const { run: begin, pending, problem } = useAsyncAction(async () => {
    stop()
    asked.value = undefined
    refusal.value = undefined
    asked.value = await api.askDevice()
    const { signal } = (events = new AbortController())
    void followEvents(api.deviceEventsUrl(asked.value.sign_in_id), signal, ({ name }) => name === 'answered' && void claim()).then(() => {
      if (!signal.aborted) timer = setInterval(() => void claim(), askAgainMs)
    })
  })

  onScopeDispose(stop)
  return { asked, begin, pending, problem, refusal }
}
