import { flushPromises, mount, RouterLinkStub } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import { signInWith } from '@/test-access'
import ReachNotice from './ReachNotice.vue'

async function shownTo(me: Partial<Me>, about?: 'watch'): Promise<string> {
  await signInWith()
  vi.spyOn(api, 'me').mockResolvedValue({ email: 'tess@example.org', ...me } as Me)
  const view = mount(ReachNotice, { props: { about }, global: { stubs: { RouterLink: RouterLinkStub } } })
  await flushPromises()
  return view.text()
}

it('warns a buyer who gets no message', async () => {
  expect(await shownTo({ reached_by: 'shop' })).toContain('We can’t send you emails or texts')
})

it('shows an unverified address, and asks to verify it', async () => {
  expect(await shownTo({ reached_by: 'email', email_confirmed: false })).toMatch(/tess@example.org.*Verify your email/)
  expect(await shownTo({ reached_by: 'email', email_confirmed: true })).toBe('')
})

it('warns the owner of watch jobs that only bookings are texted', async () => {
  const me = { reached_by: 'text', watch_reached_by: 'shop' } as const
  expect(await shownTo(me)).toBe('')
  expect(await shownTo(me, 'watch')).toContain('what a job finds')
})
