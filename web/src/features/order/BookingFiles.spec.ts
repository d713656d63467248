import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { ApiError, networkProblem } from '@/api/problem'
import { sampleBooking } from '@/test-samples'
import BookingFiles from './BookingFiles.vue'
import { saveFile } from './saveFile'

vi.mock('./saveFile')

const content = new Blob(['%PDF'])
const shown = () => mount(BookingFiles, { props: { booking: sampleBooking() } })

it('saves the tickets in the language of the page, and the journey', async () => {
  const file = vi.spyOn(api, 'bookingFile').mockResolvedValue(content)
  const view = shown()
  for (const button of view.findAll('button').slice(0, 2)) {
    await button.trigger('click')
    await flushPromises()
  }
  expect(file.mock.calls).toEqual([['abc', 'tickets.pdf', 'en', undefined], ['abc', 'calendar.ics', 'en', undefined]])
  expect(vi.mocked(saveFile).mock.calls).toEqual([[content, 'K7QM2XPD.pdf'], [content, 'K7QM2XPD.ics']])
})

it('says why there is no file', async () => {
  vi.spyOn(api, 'bookingFile').mockRejectedValue(new ApiError(networkProblem))
  const view = shown()
  await view.find('button').trigger('click')
  await flushPromises()
  expect(view.find('[role="alert"]').text()).toContain('reach the server')
})
