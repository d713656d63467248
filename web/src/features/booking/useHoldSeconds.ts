import { computed, onScopeDispose, ref, toValue, type MaybeRefOrGetter } from 'vue'
import { serverNow } from '@/api/clock'
import type { Leg } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'

// How long a hold of these legs would last if it were made now: the time to pay, or less when their sales end sooner.
export function useHoldSeconds(legs: MaybeRefOrGetter<readonly Leg[]>) {
  const store = useSettingsStore()
  const now = ref(serverNow())
  const timer = setInterval(() => (now.value = serverNow()), 1000)
  onScopeDispose(() => clearInterval(timer))

  return computed(() => {
    const { hold_seconds: whole = 0, web_sales_end_minutes: cutOff = 0 } = store.settings ?? {}
    const left = toValue(legs).map((leg) => (Date.parse(leg.expected_departs_at ?? leg.departs_at) - now.value) / 1000 - cutOff * 60)
    return Math.max(0, Math.floor(Math.min(whole, ...left)))
  })
}
