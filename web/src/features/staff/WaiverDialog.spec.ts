import { flushPromises, mount } from '@vue/test-utils'
import { expect, it, vi } from 'vitest'
import { ApiError, networkProblem } from '@/api/problem'
import { staffApi } from '@/api/staff'
import { sampleOrder, sampleTicket } from '@/test-samples'
import WaiverDialog from './WaiverDialog.vue'

const tickets = [sampleTicket(1), sampleTicket(2)]
const opened = () => mount(WaiverDialog, { props: { orderId: 'abc', tickets } })
const confirm = (view: ReturnType<typeof opened>) => view.findAll('button').at(-1)!

it('gives back the whole price of the tickets chosen, for the reason chosen', async () => {
  const refunded = sampleOrder({ status: 'REFUNDED' })
  const waive = vi.spyOn(staffApi, 'waiveFee').mockResolvedValue(refunded)
  const view = opened()
  expect(view.text()).toContain('gets back ¥1,106')
  await view.findAll('input')[0]?.setValue(false)
  expect(view.text()).toContain('gets back ¥553')
  await view.find('select').setValue('strike')
  await confirm(view).trigger('click')
  await flushPromises()
  expect(waive).toHaveBeenCalledWith('abc', { ticket_ids: ['abc-2'], reason: 'strike' }, expect.any(String))
  expect(view.emitted('changed')).toEqual([[refunded]])
})

it('needs a ticket', async () => {
  const view = opened()
  for (const box of view.findAll('input')) await box.setValue(false)
  expect(confirm(view).attributes('disabled')).toBeDefined()
})

it('tries again with the same key', async () => {
  const waive = vi.spyOn(staffApi, 'waiveFee').mockRejectedValueOnce(new ApiError(networkProblem)).mockResolvedValueOnce(sampleOrder())
  const view = opened()
  for (let press = 0; press < 2; ++press) {
    await confirm(view).trigger('click')
    await flushPromises()
  }
  expect(waive.mock.calls[0]).toEqual(waive.mock.calls[1])
})

it('warns when a child would stay without an adult', async () => {
  const child = sampleTicket(2, { passenger: { ...sampleTicket(2).passenger, type: 'child' } })
  const view = mount(WaiverDialog, { props: { orderId: 'abc', tickets: [sampleTicket(1), child] } })
  expect(view.text()).not.toContain('without an adult')
  await view.findAll('input')[1]?.setValue(false)
  expect(view.text()).toContain('without an adult')
})
