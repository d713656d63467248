import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { ApiError, networkProblem } from '@/api/problem'
import { hasOpenRequest, useDurableRequest } from './useDurableRequest'

const failing = (status: number) => vi.fn<(body: string, key: string) => Promise<string>>().mockRejectedValue(new ApiError({ ...networkProblem, status }))

beforeEach(() => {
  sessionStorage.clear()
  setActivePinia(createPinia())
})

it.each([0, 503])('repeats the first request after a failure with status %i, whatever is sent next', async (status) => {
  const call = failing(status)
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
  expect([request.isUncertain.value, hasOpenRequest('sale')]).toEqual([false, false])
  await request.send('second')
  expect(call.mock.calls[1]?.[0]).toBe('second')
  expect(call.mock.calls[1]?.[1]).not.toBe(call.mock.calls[0]?.[1])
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
