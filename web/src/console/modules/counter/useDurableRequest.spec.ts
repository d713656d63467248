import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { ApiError, networkProblem } from '@/api/problem'
import type { Settings } from '@/api/types'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import { findRequest, forgetRequestsOnSignOut, storeRequest } from './storedRequests'
import { useDurableRequest } from './useDurableRequest'

const failing = (status: number, code = networkProblem.code) => vi.fn<(body: string, key: string) => Promise<string>>().mockRejectedValue(new ApiError({ ...networkProblem, status, code }))

beforeEach(() => {
  sessionStorage.clear()
  setActivePinia(createPinia())
})

it.each<[number, string?]>([[0], [408], [503], [403, 'unexpected_answer']])('repeats the first request after a failure with status %i, whatever is sent next', async (status, code) => {
  const call = failing(status, code)
  const request = useDurableRequest('sale', call)
  await request.send('first')
  expect(request.isUncertain.value).toBe(true)
  await request.send('second')
  expect(call.mock.calls[1]).toEqual(call.mock.calls[0])
})

it('starts anew after a refusal', async () => {
  const call = failing(409)
  const request = useDurableRequest('sale', call)
  await request.send('first')
  expect([request.isUncertain.value, findRequest('sale')]).toEqual([false, undefined])
  await request.send('second')
  expect(call.mock.calls[1]?.[0]).toBe('second')
  expect(call.mock.calls[1]?.[1]).not.toBe(call.mock.calls[0]?.[1])
})

it('starts anew after a read-only server has refused it, unless an earlier attempt got no answer', async () => {
  const call = failing(503, 'server_replaced')
  const request = useDurableRequest('sale', call)
  await request.send('first')
  expect(request.isUncertain.value).toBe(false)
  call.mockRejectedValueOnce(new ApiError(networkProblem))
  await request.send('second')
  await request.retry()
  expect(request.isUncertain.value).toBe(true)
})

it('gets its result again after a reload, until it is finished', async () => {
  const call = vi.fn(async (body: string, key: string) => `${body} ${key}`)
  const before = useDurableRequest('sale', call)
  await before.send('first')
  const after = useDurableRequest('sale', call)
  await flushPromises()
  expect([after.resumed, after.result.value]).toEqual(['first', before.result.value])
  after.finish()
  expect(useDurableRequest('sale', call).resumed).toBeUndefined()
})

it('waits for a retry before it repeats an unanswered request, unless that is harmless', async () => {
  const call = failing(0)
  await useDurableRequest('refund', call).send('first')
  expect([useDurableRequest('refund', call).isUncertain.value, call.mock.calls.length]).toEqual([true, 1])
  useDurableRequest('refund', call, { isHarmless: true })
  expect(call).toHaveBeenCalledTimes(2)
})

it('forgets a request that is older than a hold', () => {
  useSettingsStore().settings = { hold_seconds: 600 } as Settings
  storeRequest('sale', { key: 'k', body: 'Li Hua', sentAt: Date.now() - 601_000 })
  expect([findRequest('sale'), sessionStorage.length]).toEqual([undefined, 0])
})

it('forgets requests when their clerk signs out', async () => {
  vi.stubGlobal('fetch', async () => new Response(null, { status: 204 }))
  localStorage.setItem('chepiao.session', JSON.stringify({ username: 'ann', token: 't', expiresAt: '2999-01-01T00:00:00Z' }))
  storeRequest('sale', { key: 'k', body: 'Li Hua', sentAt: Date.now() })
  forgetRequestsOnSignOut()
  expect(findRequest('sale')?.body).toBe('Li Hua')
  await useSessionStore().signOut()
  await flushPromises()
  expect(sessionStorage).toHaveLength(0)
  vi.unstubAllGlobals()
})
