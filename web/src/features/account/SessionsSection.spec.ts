import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import SessionsSection from './SessionsSection.vue'

const session = (session_id: string, current: boolean) => ({
  session_id, current, device: '', address: `192.0.2.${session_id}`,
  opened_at: '2026-12-17T14:00:00+08:00', used_at: '2026-12-17T14:00:00+08:00', ends_at: '2027-01-17T14:00:00+08:00',
})

it('ends any session but the one that asks', async () => {
  vi.spyOn(api, 'sessions').mockResolvedValue([session('1', true), session('2', false)])
  vi.spyOn(api, 'endSession').mockResolvedValue(undefined)
  const section = mount(SessionsSection)
  await flushPromises()
  expect(section.findAll('li')).toHaveLength(2)
  expect(section.findAll('li')[0]!.find('button').exists()).toBe(false)
  vi.mocked(api.sessions).mockResolvedValue([session('1', true)])
  await section.findAll('li')[1]!.get('button').trigger('click')
  await flushPromises()
  expect(api.endSession).toHaveBeenCalledWith('2')
  expect(section.findAll('li')).toHaveLength(1)
  expect(section.text()).not.toContain('Sign out all other devices')
})
