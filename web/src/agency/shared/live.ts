// Live changes of tasks, terminals, the balance and the inbox.
import { computed, onScopeDispose, reactive, watchEffect } from 'vue'
import { createSharedComposable, useDocumentVisibility } from '@vueuse/core'
import type { StreamPath } from '@/api/contract'
import { readEvents } from '@/api/eventStream'
import { useAccessStore } from '@/stores/access'
import type { TaskState } from './tasks'

export interface Change {
  // `reset` comes with each new connection: changes may have been missed.
  about: 'task' | 'terminal' | 'money' | 'inbox' | 'reset'
  task_id?: string
  state?: TaskState
  terminal_id?: string
}

const reconnectMs = 2_000
const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

// One connection per stream for all components. A hidden tab holds none, because a browser allows
// only six per host.
export const useChanges = createSharedComposable(() => {
  const access = useAccessStore()
  const visibility = useDocumentVisibility()
  const listeners = new Set<(change: Change) => void>()
  const broken = reactive(new Set<string>())
  const isStaff = computed(() => access.may('watchAgencyTasks'))

  function announce(change: Change): void {
    for (const listener of listeners) listener(change)
  }

  async function follow(path: StreamPath, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      await readEvents(path, signal, ({ name, data }) => {
        broken.delete(path)
        announce({ ...JSON.parse(data), about: name } as Change)
      }).catch(() => undefined)
      if (signal.aborted) return
      broken.add(path)
      await pause(reconnectMs)
    }
  }

  function keepOpen(path: StreamPath, isWanted: () => boolean): void {
    watchEffect((onCleanup) => {
      if (visibility.value !== 'visible' || !isWanted()) return
      const controller = new AbortController()
      onCleanup(() => controller.abort())
      queueMicrotask(() => void follow(path, controller.signal))
    })
  }
  keepOpen('/agency/events', () => true)
  keepOpen('/admin/agency/events', () => isStaff.value)

  return { listeners, announce, isConnected: computed(() => broken.size === 0) }
})

// Calls `reload` when a matching change arrives, and after a reconnection. A busy server sends
// hundreds a second, so calls never overlap and are `everyMs` apart; the last change is never missed.
export function useLive(matches: Change['about'][] | ((change: Change) => boolean), reload: () => unknown, everyMs = 400): void {
  const { listeners } = useChanges()
  let isStale = false
  let isRunning = false

  async function listener(change: Change): Promise<void> {
    if (change.about !== 'reset' && !(Array.isArray(matches) ? matches.includes(change.about) : matches(change))) return
    isStale = true
    if (isRunning) return
    isRunning = true
    while (isStale && listeners.has(listener)) {
      isStale = false
      await Promise.allSettled([reload(), pause(everyMs)])
    }
    isRunning = false
  }
  listeners.add(listener)
  onScopeDispose(() => listeners.delete(listener))
}
