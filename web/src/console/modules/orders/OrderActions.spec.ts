import { expect, it, vi } from 'vitest'
import { h } from 'vue'
import { signInWith } from '@/test-access'
import { mountPage } from '@/test-console'
import { refusedAction, sampleBooking, sampleOrder, yuan } from '@/test-samples'
import { counterApi } from '../counter/api'
import OrderActions from './OrderActions.vue'

const replaces = { order_id: 'abc', reference: '', fee: yuan(0), ticket_ids: ['abc-1'] }
const change = sampleOrder({ order_id: 'new', status: 'RESERVED', due: yuan(20), tickets: [], replaces })
const blocked = refusedAction('A change awaits payment', 'change_pending')
const booking = sampleBooking({ orders: [sampleOrder(), change], actions: [{ ticket_id: 'abc-1', refund: blocked, change: blocked, seat: blocked, extras: blocked }] })

it('cancels an unpaid change after asking', async () => {
  await signInWith('cancelCounterOrder')
  const cancel = vi.spyOn(counterApi, 'cancel').mockResolvedValue({ ...change, status: 'CANCELLED' })
  const onChanged = vi.fn()
  const { press, submit } = await mountPage({ render: () => h(OrderActions, { booking, onChanged }) })
  await press('Cancel unpaid change')
  expect(cancel).not.toHaveBeenCalled()
  await submit()
  expect(cancel).toHaveBeenCalledExactlyOnceWith('new')
  expect(onChanged).toHaveBeenCalledOnce()
})

it('offers no cancelling without the permission, and nothing that the unpaid change blocks', async () => {
  await signInWith('refundAnyBooking', 'changeAnyBooking')
  const { button } = await mountPage({ render: () => h(OrderActions, { booking }) })
  expect(['Cancel unpaid change', 'Refund', 'Change', 'Change seat'].filter(button)).toEqual([])
})
