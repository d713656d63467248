import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { staffApi } from '@/api/staff'
import { sampleRun } from '@/test-samples'
import RunDayDialog, { type DayOperation } from './RunDayDialog.vue'

async function submit(operation: DayOperation, ...texts: string[]) {
  const dialog = mount(RunDayDialog, { props: { operation, run: sampleRun() }, global: { stubs: { UiDialog: { template: '<div><slot /></div>' } } } })
  for (const [index, text] of texts.entries()) await dialog.findAll('input')[index]?.setValue(text)
  await dialog.find('form').trigger('submit')
  await flushPromises()
}

it('sends a delay only when it is a number', async () => {
  const delay = vi.spyOn(staffApi, 'delayRun').mockResolvedValue(sampleRun())
  await submit('delay', '')
  await submit('delay', '25')
  expect(delay.mock.calls).toEqual([['24-20261231', 'VNP', 25]])
})

it('blocks the seats that are named, or else the coach', async () => {
  const block = vi.spyOn(staffApi, 'blockSeats').mockResolvedValue(sampleRun())
  await submit('block', '02', '1A，1B')
  await submit('block', '03', '')
  expect(block.mock.calls.map((call) => call[2].seats)).toEqual([[{ coach: '02', seat: '1A' }, { coach: '02', seat: '1B' }], [{ coach: '03' }]])
})
