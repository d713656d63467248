// Whether the jobs' orders are paid. Each check is a request to the ticket server, so it is made when the
// orders change, when the user comes back from paying, and now and then while one is open.
import { onScopeDispose, watch } from 'vue'
import { useLoad } from '@/composables/useLoad'
import { api } from '../api'
import type { WatchState } from '../state'
import type { OrderStatus } from '../types'

const recheckMs = 30_000

export function useOrderStatus(state: () => WatchState): (order: string) => OrderStatus {
  const { data, load, pending } = useLoad(api.orders)
  const orders = (): string[] => state().jobs.map((job) => job.order).filter(Boolean)
  const statusOf = (order: string): OrderStatus => data.value?.find((each) => each.order === order)?.status ?? 'unknown'

  function recheck(): void {
    if (!document.hidden && !pending.value && orders().some((order) => ['unpaid', 'unknown'].includes(statusOf(order)))) void load()
  }

  watch(() => String([orders(), state().accounts.map((account) => account.is_ready)]), () => orders().length && load(), { immediate: true })
  const timer = setInterval(recheck, recheckMs)
  const listeners = new AbortController()
  window.addEventListener('focus', recheck, { signal: listeners.signal })
  document.addEventListener('visibilitychange', recheck, { signal: listeners.signal })
  onScopeDispose(() => {
    clearInterval(timer)
    listeners.abort()
  })
  return statusOf
}
