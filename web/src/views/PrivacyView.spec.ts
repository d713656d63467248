import { flushPromises, mount } from '@vue/test-utils'
import { createPinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError } from '@/api/problem'
import { saveFile } from '@/features/order/saveFile'
import PrivacyView from './PrivacyView.vue'

vi.mock('@/features/order/saveFile')
const push = vi.fn()
vi.mock('vue-router', () => ({ useRouter: () => ({ push }) }))

async function opened(phone: string | null = null) {
  vi.spyOn(api, 'phone').mockResolvedValue({ phone })
  const view = mount(PrivacyView, { global: { plugins: [createPinia()], stubs: ['RouterLink'] } })
  await flushPromises()
  const press = async (text: string) => {
    await view.findAll('button').find((button) => button.text() === text)?.trigger('click')
    await flushPromises()
  }
  return { view, press }
}

it('keeps a phone number in its one form, and takes it away', async () => {
  const set = vi.spyOn(api, 'setPhone').mockResolvedValue({ phone: '+8613800138000' })
  const erase = vi.spyOn(api, 'erasePhone').mockResolvedValue({ phone: null })
  const { view } = await opened()
  const field = view.find('input')
  await field.setValue('138 0013 8000')
  await view.find('form').trigger('submit')
  await flushPromises()
  expect(set).toHaveBeenCalledWith('138 0013 8000')
  expect(field.element.value).toBe('+8613800138000')
  await field.setValue('')
  await view.find('form').trigger('submit')
  expect(erase).toHaveBeenCalledOnce()
})

it('offers no phone form until the saved number has loaded', async () => {
  const problem = { code: 'overloaded', status: 503, text: { zh: '繁忙', en: 'Busy' }, field: undefined }
  vi.spyOn(api, 'phone').mockRejectedValueOnce(new ApiError(problem)).mockResolvedValue({ phone: '+8613800138000' })
  const view = mount(PrivacyView, { global: { plugins: [createPinia()], stubs: ['RouterLink'] } })
  expect(view.find('form').exists()).toBe(false)
  await flushPromises()
  expect(view.find('form').exists()).toBe(false)
  await view.find('[role="alert"] button').trigger('click')
  await flushPromises()
  expect(view.find('input').element.value).toBe('+8613800138000')
})

it('saves all that is kept', async () => {
  const content = '{"all_orders":true}'
  vi.spyOn(api, 'personalData').mockResolvedValueOnce(content).mockResolvedValueOnce('{"all_orders":false}')
  const { view, press } = await opened()
  await press('Download my data')
  expect(saveFile).toHaveBeenCalledWith(expect.objectContaining({ size: content.length, type: 'application/json' }), 'chepiao.json')
  expect(view.text()).not.toContain('latest 10,000 orders')
  await press('Download my data')
  expect(view.text()).toContain('latest 10,000 orders')
})

it('erases the account only after name and password, and says what is in the way', async () => {
  const problem = { code: 'journeys_ahead', status: 409, text: { zh: '还有', en: 'There are orders that are not over yet' }, field: undefined }
  const erase = vi.spyOn(api, 'eraseAccount').mockRejectedValueOnce(new ApiError(problem)).mockResolvedValue(undefined)
  vi.spyOn(api, 'signOut').mockResolvedValue(undefined)
  const { view, press } = await opened()
  await press('Delete my account')
  expect(erase).not.toHaveBeenCalled()
  const [name, password] = view.findAll('section').at(-1)!.findAll('input')
  await name?.setValue('wei')
  await password?.setValue('correct horse')
  const form = view.findAll('form').at(-1)!
  await form.trigger('submit')
  await flushPromises()
  expect(view.find('[role="alert"]').text()).toContain('not over yet')
  await form.trigger('submit')
  await flushPromises()
  expect(erase).toHaveBeenLastCalledWith({ username: 'wei', password: 'correct horse' })
  expect(push).toHaveBeenCalledWith('/')
})
