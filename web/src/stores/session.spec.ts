import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { useSessionStore } from './session'

const fetched = vi.fn<typeof fetch>()
const answer = (status: number, body: unknown = {}) => new Response(JSON.stringify(body), { status })
const inMinutes = (minutes: number) => new Date(Date.now() + minutes * 60_000).toISOString()
const opened = (n: number) => ({ token: `token-${n}`, refresh_token: `refresh-${n}`, expires_at: inMinutes(15) })
const stored = () => JSON.parse(localStorage.getItem('chepiao.session') ?? 'null') as { token: string; refreshToken: string } | null
const asked = () => fetched.mock.calls.map(([address, init]) => `${init?.method} ${String(address)}`)

beforeEach(async () => {
  vi.useFakeTimers()
  vi.stubGlobal('fetch', fetched)
  localStorage.clear()
  setActivePinia(createPinia())
  fetched.mockResolvedValueOnce(answer(201, opened(1)))
  await useSessionStore().signIn({ username: 'wei', password: 'correct horse' })
  fetched.mockClear()
})

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
  fetched.mockReset()
})

async function orders() {
  const { api } = await import('@/api/endpoints')
  return api.bookings('past', 10)
}

it('renews the session before its token ends', async () => {
  vi.advanceTimersByTime(15 * 60_000)
  fetched.mockResolvedValueOnce(answer(201, opened(2))).mockImplementation(async () => answer(200, { orders: [] }))
  await Promise.all([orders(), orders()])
  expect(asked()).toEqual(['POST /api/v1/sessions/refresh', 'GET /api/v1/bookings?when=past&limit=10', 'GET /api/v1/bookings?when=past&limit=10'])
  expect(stored()).toMatchObject({ token: 'token-2', refreshToken: 'refresh-2' })
})

it('takes over what another page renewed', async () => {
  vi.advanceTimersByTime(15 * 60_000)
  localStorage.setItem('chepiao.session', JSON.stringify({ ...stored(), token: 'token-9', refreshToken: 'refresh-9', expiresAt: inMinutes(15) }))
  fetched.mockResolvedValueOnce(answer(200, { orders: [] }))
  await orders()
  expect(asked()).toEqual(['GET /api/v1/bookings?when=past&limit=10'])
  expect(fetched.mock.calls[0]?.[1]?.headers).toMatchObject({ authorization: 'Bearer token-9' })
})

it('is signed out when the session has ended elsewhere', async () => {
  fetched
    .mockResolvedValueOnce(answer(401, { code: 'unauthenticated' }))
    .mockResolvedValueOnce(answer(401, { code: 'session_reused' }))
  await expect(orders()).rejects.toThrow('unauthenticated')
  expect(useSessionStore().signedIn).toBe(false)
  expect(stored()).toBeNull()
})

it('stays signed in without a network', async () => {
  vi.advanceTimersByTime(15 * 60_000)
  fetched.mockRejectedValue(new TypeError('failed'))
  await expect(orders()).rejects.toThrow('network_failure')
  await flushPromises()
  expect(useSessionStore().signedIn).toBe(true)
})
