import { createPinia, setActivePinia } from 'pinia'
import { effectScope } from 'vue'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import { useAdmissionStore } from '@/stores/admission'
import { sampleEntry } from '@/test-samples'
import { useEntry } from './useEntry'

let scope: ReturnType<typeof effectScope>
beforeEach(() => {
  vi.useFakeTimers({ now: Date.parse('2026-12-17T09:00:00+08:00') })
  sessionStorage.clear()
  setActivePinia(createPinia())
  scope = effectScope()
})
afterEach(() => {
  scope.stop()
  vi.useRealTimers()
  vi.restoreAllMocks()
})
const waiting = () => scope.run(() => useEntry('7'))!

it('asks again when the server says so, until it is my turn', async () => {
  const asked = vi.spyOn(api, 'saleEntry').mockResolvedValue(sampleEntry({ ahead: 4, ask_after_ms: 3000 }))
  const mine = waiting()
  await mine.ask()
  expect(mine.entry.value?.ahead).toBe(4)
  await vi.advanceTimersByTimeAsync(2999)
  expect(asked).toHaveBeenCalledTimes(1)
  asked.mockResolvedValue(sampleEntry({ status: 'admitted', admission: 'abc', admission_ends_at: '2026-12-17T09:05:00+08:00' }))
  await vi.advanceTimersByTimeAsync(1)
  expect(mine.entry.value?.status).toBe('admitted')
  expect(useAdmissionStore().valid()).toBe(true)
  vi.setSystemTime(Date.parse('2026-12-17T09:05:00+08:00'))
  expect(useAdmissionStore().valid()).toBe(false)
})

it.each([networkProblem, { ...networkProblem, code: 'no_leader', status: 503 }])('keeps the place on the screen after $code, and asks again by itself', async (failure) => {
  const asked = vi.spyOn(api, 'saleEntry').mockResolvedValue(sampleEntry({ place: 12, ask_after_ms: 2000 }))
  const mine = waiting()
  await mine.ask()
  asked.mockRejectedValue(new ApiError(failure))
  await vi.advanceTimersByTimeAsync(2000)
  expect(mine.offline.value).toBe(true)
  expect(mine.problem.value).toBeUndefined()
  expect(mine.entry.value?.place).toBe(12)
  asked.mockResolvedValue(sampleEntry({ place: 12, ahead: 1 }))
  await vi.advanceTimersByTimeAsync(5000)
  expect(mine.offline.value).toBe(false)
  expect(mine.entry.value?.ahead).toBe(1)
})

it('says nothing about a place to who never came', async () => {
  vi.spyOn(api, 'saleEntry').mockRejectedValue(new ApiError({ ...networkProblem, code: 'waiting_room', status: 409 }))
  const mine = waiting()
  await mine.ask()
  expect(mine.entry.value).toBeUndefined()
  expect(mine.problem.value).toBeUndefined()
  vi.spyOn(api, 'enterSale').mockResolvedValue(sampleEntry({ status: 'gathering', place: 0 }))
  await mine.enter()
  expect(mine.entry.value?.status).toBe('gathering')
})

it('asks no more once the page is left', async () => {
  const asked = vi.spyOn(api, 'saleEntry').mockResolvedValue(sampleEntry({ ask_after_ms: 2000 }))
  await waiting().ask()
  scope.stop()
  await vi.advanceTimersByTimeAsync(60_000)
  expect(asked).toHaveBeenCalledTimes(1)
})
