import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { beforeEach, expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { routes } from '@/app/router'
import ConfirmSignInView from './ConfirmSignInView.vue'

const device = {
  device: 'Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0',
  address: '198.51.100.7',
  same_address: false,
  asked_at: '2026-12-17T14:00:00+08:00',
  expires_at: '2026-12-17T14:02:00+08:00',
}

beforeEach(() => {
  vi.spyOn(api, 'askingDevice').mockResolvedValue(device)
  vi.spyOn(api, 'answerDevice').mockResolvedValue(undefined)
})

async function shown(hash = '#asked') {
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push(`/confirm-sign-in${hash}`)
  const view = mount(ConfirmSignInView, { global: { plugins: [createPinia(), router] } })
  await flushPromises()
  const button = (text: string) => view.findAll('button').find((each) => each.text() === text)!
  return { view, button }
}

it('shows who asks and wants the number on its screen', async () => {
  const { view, button } = await shown()
  expect(api.askingDevice).toHaveBeenCalledWith('asked', undefined)
  for (const text of ['Firefox', '198.51.100.7', 'different network']) expect(view.text()).toContain(text)
  expect(button('Approve sign-in').attributes()).toHaveProperty('disabled')
  await view.get('input').setValue('42')
  await view.get('form').trigger('submit')
  await flushPromises()
  expect(api.answerDevice).toHaveBeenCalledWith('asked', true, 42)
  expect(view.text()).toContain('The other device is now signed in')
})

it('refuses without a number', async () => {
  const { view, button } = await shown()
  await button('Decline').trigger('click')
  await flushPromises()
  expect(api.answerDevice).toHaveBeenCalledWith('asked', false, undefined)
  expect(view.text()).toContain('Sign-in declined')
})

it('takes a number from a code only where the service vouches for it', async () => {
  expect((await shown('#asked.42')).view.get('input').element.value).toBe('')
  vi.mocked(api.askingDevice).mockResolvedValue({ ...device, number: 42 })
  const { view } = await shown('#asked.proof')
  expect(api.askingDevice).toHaveBeenLastCalledWith('asked', 'proof')
  expect(view.get('input').element.value).toBe('42')
})
