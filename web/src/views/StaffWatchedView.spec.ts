import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { staffApi } from '@/api/staff'
import { signInWith } from '@/test-access'
import StaffWatchedView from './StaffWatchedView.vue'

it('tells who is held back and why, and serves them like others again', async () => {
  await signInWith('listWatched', 'excuseAccount')
  vi.spyOn(staffApi, 'watched').mockResolvedValue({ more: false, accounts: [
    { account_id: '2a', username: 'bot', grade: 'refused', reason: 'instant_order', points: 150, until: '2026-12-18T09:30:00+08:00' },
  ] })
  const excuse = vi.spyOn(staffApi, 'excuse').mockResolvedValue()
  const view = mount(StaffWatchedView)
  await flushPromises()
  for (const text of ['bot', 'Not served', 'orders the moment it signs in', 'until 18 Dec 09:30']) expect(view.text()).toContain(text)
  await view.find('button').trigger('click')
  await flushPromises()
  expect(excuse).toHaveBeenCalledWith('2a')
  expect(view.text()).toContain('Everybody behaves like people do')
})

it('says when more accounts are flagged than it lists', async () => {
  await signInWith('listWatched')
  vi.spyOn(staffApi, 'watched').mockResolvedValue({ accounts: [], more: true })
  const view = mount(StaffWatchedView)
  await flushPromises()
  expect(view.text()).toContain('More accounts are flagged')
})
