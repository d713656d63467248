import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import OrderFiles from './OrderFiles.vue'
import { saveFile } from './saveFile'

vi.mock('./saveFile')

const content = new Blob(['%PDF'])
const shown = () => mount(OrderFiles, { props: { orderId: '0123456789abcdef' } })

it('saves the tickets in the language of the page, and the journey', async () => {
  const file = vi.spyOn(api, 'orderFile').mockResolvedValue(content)
  const view = shown()
  for (const button of view.findAll('button').slice(0, 2)) {
    await button.trigger('click')
    await flushPromises()
  }
  expect(file.mock.calls).toEqual([['0123456789abcdef', 'tickets.pdf', 'en'], ['0123456789abcdef', 'journey.ics', 'en']])
  expect(vi.mocked(saveFile).mock.calls).toEqual([[content, 'chepiao-01234567.pdf'], [content, 'chepiao-01234567.ics']])
})

it('says why there is no file', async () => {
  vi.spyOn(api, 'orderFile').mockRejectedValue(new ApiError(networkProblem))
  const view = shown()
  await view.find('button').trigger('click')
  await flushPromises()
  expect(view.find('[role="alert"]').text()).toContain('reach the server')
})
