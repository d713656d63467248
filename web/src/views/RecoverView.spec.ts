import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { createMemoryHistory, createRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { ApiError, type Problem } from '@/api/problem'
import { routes } from '@/app/router'
import RecoverView from './RecoverView.vue'

const receipt = { receipt: 'r'.repeat(43), expires_at: '2026-12-17T14:30:00+08:00' }

async function shown(hash = '') {
  const router = createRouter({ history: createMemoryHistory(), routes })
  await router.push(`/recover${hash}`)
  const view = mount(RecoverView, { global: { plugins: [router, createPinia()] } })
  const send = async (texts: Record<string, string>) => {
    for (const [label, text] of Object.entries(texts)) {
      const id = view.findAll('label').find((each) => each.text().includes(label))!.attributes('for')
      await view.get(`[id="${id}"]`).setValue(text)
    }
    await view.get('form').trigger('submit')
    await flushPromises()
  }
  return { view, router, send }
}

it('sets a password with the code of the letter', async () => {
  vi.spyOn(api, 'askRecovery').mockResolvedValue(receipt)
  vi.spyOn(api, 'resetPassword').mockResolvedValue(undefined)
  const { view, send } = await shown()
  await send({ 'Username': ' wei ' })
  expect(api.askRecovery).toHaveBeenCalledWith('wei')
  expect(view.text()).toContain('If that account exists')
  await send({ 'Code from the email': '１２３４ 5678', 'New password': 'short' })
  expect(api.resetPassword).not.toHaveBeenCalled()
  await send({ 'New password': 'a new horse' })
  expect(api.resetPassword).toHaveBeenCalledWith({ receipt: receipt.receipt, code: '12345678' }, 'a new horse')
  expect(view.text()).toContain('Password changed')
})

it('takes the link of the letter and forgets it once it is used', async () => {
  vi.spyOn(api, 'resetPassword').mockResolvedValue(undefined)
  const { view, router, send } = await shown('#of-the-letter')
  expect(view.text()).not.toContain('Code from the email')
  await send({ 'New password': 'a new horse' })
  expect(api.resetPassword).toHaveBeenCalledWith({ token: 'of-the-letter' }, 'a new horse')
  expect(router.currentRoute.value.hash).toBe('')
})

it('offers another email for a link that is used up', async () => {
  vi.spyOn(api, 'resetPassword').mockRejectedValue(new ApiError({ code: 'code_invalid', status: 422 } as Problem))
  vi.spyOn(api, 'askRecovery').mockResolvedValue(receipt)
  const { view, send } = await shown('#used')
  await send({ 'New password': 'a new horse' })
  await view.findAll('button').find((each) => each.text() === 'Send the email again')!.trigger('click')
  await flushPromises()
  await send({ 'Username': 'wei' })
  expect(view.text()).toContain('If that account exists')
})
