import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { createPinia, setActivePinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { useSessionStore } from '@/stores/session'
import { sampleNotice } from '@/test-samples'
import OrdersLink from './OrdersLink.vue'

beforeEach(() => {
  localStorage.clear()
  setActivePinia(createPinia())
  vi.spyOn(api, 'notices').mockResolvedValue({ notices: [sampleNotice(7), sampleNotice(6)], next_cursor: null })
})

async function link({ signedIn }: { signedIn: boolean }) {
  vi.spyOn(api, 'signIn').mockResolvedValue({ token: 't', expires_at: '2099-01-01T00:00:00Z' })
  if (signedIn) await useSessionStore().signIn({ username: 'demo', password: 'demo-password' })
  const view = mount(OrdersLink, { global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  return view
}

it('counts what was not seen yet', async () => {
  expect((await link({ signedIn: true })).text()).toMatch(/^My trips .*2 new$/)
})

it('remembers for each user what was seen', async () => {
  localStorage.setItem('chepiao.notices.demo', '6')
  localStorage.setItem('chepiao.notices.other', '7')
  expect((await link({ signedIn: true })).text()).toMatch(/1 new$/)
})

it('asks nothing for who is not signed in', async () => {
  expect((await link({ signedIn: false })).text()).toBe('My trips')
  expect(api.notices).not.toHaveBeenCalled()
})

it('looks again when the page is seen again', async () => {
  const view = await link({ signedIn: true })
  vi.mocked(api.notices).mockResolvedValue({ notices: [sampleNotice(8), sampleNotice(7)], next_cursor: null })
  document.dispatchEvent(new Event('visibilitychange'))
  await flushPromises()
  expect(api.notices).toHaveBeenCalledTimes(2)
  expect(view.text()).toMatch(/2 new$/)
})
