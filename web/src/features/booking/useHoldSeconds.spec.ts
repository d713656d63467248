import { createPinia, setActivePinia } from 'pinia'
import { expect, it, onTestFinished, vi } from 'vitest'
import { effectScope } from 'vue'
import { serverNow } from '@/api/clock'
import type { Leg, Settings } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'
import { useHoldSeconds } from './useHoldSeconds'

it('is the time to pay, until the end of web sales is nearer', () => {
  vi.useFakeTimers()
  const scope = effectScope()
  onTestFinished(() => (scope.stop(), void vi.useRealTimers()))
  setActivePinia(createPinia())
  useSettingsStore().settings = { hold_seconds: 600, web_sales_end_minutes: 15 } as Settings
  const inMinutes = (minutes: number) => new Date(serverNow() + minutes * 60_000).toISOString()
  const legs = [{ departs_at: inMinutes(20), expected_departs_at: inMinutes(30) }, { departs_at: inMinutes(90) }] as Leg[]
  const seconds = scope.run(() => useHoldSeconds(legs))!
  expect(seconds.value).toBe(600)
  vi.advanceTimersByTime(13 * 60_000)
  expect(seconds.value).toBe(120)
})
