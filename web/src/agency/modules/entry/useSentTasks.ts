import { useSessionStorage, useTimeoutFn } from '@vueuse/core'
import { computed, type ComputedRef } from 'vue'
import { listTasks } from '@/agency/modules/tasks/api'
import { useLive } from '@/agency/shared/live'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useSessionStore } from '@/stores/session'
import { submitTask, type Order } from './api'

const shownMax = 8
const doubleClickMs = 1_500

export interface SentTasks {
  // Newest first.
  ids: ComputedRef<string[]>
  send: (order: Order) => Promise<void>
  clear: () => void
}

// Submits tasks and remembers those of this tab. The same task keeps its request id until it is known
// to have arrived, so that neither a retry nor a double click makes a second one.
export function useSentTasks(): SentTasks {
  const stored = useSessionStorage(`chepiao.agency.sent.${useSessionStore().username}`, { ids: [] as string[], unanswered: '' })
  const keys = useIdempotencyKey()
  const release = useTimeoutFn(keys.done, doubleClickMs, { immediate: false })

  function add(id: string): void {
    stored.value.ids = [...new Set([id, ...stored.value.ids])].slice(0, shownMax)
  }

  async function send(order: Order): Promise<void> {
    release.stop()
    stored.value.unanswered = keys.keyFor(order)
    add((await submitTask(order, stored.value.unanswered)).task_id)
    stored.value.unanswered = ''
    release.start()
  }

  // A task whose response was lost appears all the same, also after the page is reloaded.
  async function findUnanswered(): Promise<void> {
    const requestId = stored.value.unanswered
    const found = requestId ? await listTasks({ request_id: requestId }, false).then(({ tasks }) => tasks, () => []) : []
    if (!found[0] || stored.value.unanswered !== requestId) return
    add(found[0].part_of ?? found[0].task_id)
    stored.value.unanswered = ''
  }
  useLive(['task'], findUnanswered)
  void findUnanswered()

  return { ids: computed(() => stored.value.ids), send, clear: () => (stored.value.ids = []) }
}
