import { flushPromises } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { useAccessStore } from './access'
import { useSessionStore } from './session'
import { clearUserCache } from './userCache'

vi.mock('./userCache', () => ({ clearUserCache: vi.fn() }))

async function loadPage() {
  setActivePinia(createPinia())
  const access = useAccessStore()
  await flushPromises()
  return access
}

async function signIn(role: string, until: string | null = null) {
  vi.spyOn(api, 'permissions').mockResolvedValue({ permissions: ['checkIn'], grants: [{ grant_id: 1, role, scope: '/', until }] })
  const access = await loadPage()
  await useSessionStore().signIn({ username: 'wei', password: 'demo-password' })
  await flushPromises()
  return access
}

beforeEach(() => {
  localStorage.clear()
  vi.mocked(clearUserCache).mockClear()
  vi.spyOn(api, 'signIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z' })
  vi.spyOn(api, 'signOut').mockResolvedValue(undefined)
})

it.each([
  ['gate', null, true],
  ['gate', '2020-01-01T00:00:00Z', false],
  ['customer', null, false],
])('takes %s until %s for staff: %s', async (role, until, isStaff) => expect((await signIn(role, until)).worksHere).toBe(isStaff))

it('knows the permissions of staff after a reload without a network', async () => {
  await signIn('gate')
  vi.mocked(api.permissions).mockRejectedValue(new Error('offline'))
  expect((await loadPage()).may('checkIn')).toBe(true)
  expect(clearUserCache).not.toHaveBeenCalled()
})

it('forgets them and the offline data at sign-out', async () => {
  const access = await signIn('gate')
  await useSessionStore().signOut()
  await flushPromises()
  expect([access.may('checkIn'), localStorage.length]).toEqual([false, 0])
  expect(clearUserCache).toHaveBeenCalledOnce()
})
