import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { useGuestStore } from '@/features/guest/guestStore'
import { sampleBooking, sampleOrder, sampleTicket } from '@/test-samples'
import { useOrderStore } from './orders'

it('remembers who passed a gate when an answer does not say it', async () => {
  setActivePinia(createPinia())
  const store = useOrderStore()
  vi.spyOn(api, 'order').mockResolvedValue(sampleOrder({ tickets: [sampleTicket(1, { checked_in: true }), sampleTicket(2)] }))
  await store.load('abc')
  vi.spyOn(api, 'refund').mockResolvedValue(sampleOrder({ tickets: [sampleTicket(1), sampleTicket(2, { status: 'REFUNDED' })] }))
  await store.refund('abc', ['abc-2'], 'q', 'k')
  const [first, second] = store.byId.get('abc')?.tickets ?? []
  expect(first).toMatchObject({ status: 'TICKETED', checked_in: true })
  expect(second).toEqual(sampleTicket(2, { status: 'REFUNDED' }))
})

it('does not let a slow read undo a payment', async () => {
  setActivePinia(createPinia())
  const store = useOrderStore()
  const unpaid = store.restore(sampleBooking({ orders: [sampleOrder({ status: 'RESERVED' })] }))
  vi.spyOn(api, 'booking').mockRejectedValue(new Error('the server is away'))
  const keep = store.beginRead()
  vi.spyOn(api, 'pay').mockResolvedValue(sampleOrder())
  await store.pay('abc', 'k')
  expect(keep(unpaid).orders[0]?.status).toBe('TICKETED')
  expect(store.beginRead()(sampleBooking({ orders: [sampleOrder({ status: 'REFUNDED' })] })).orders[0]?.status).toBe('REFUNDED')
})

it('lets a guest open the order that the operator has moved them to', async () => {
  setActivePinia(createPinia())
  useGuestStore().addOrders(['abc'], { token: 't', expiresAt: '2099-01-01T00:00:00Z' })
  vi.spyOn(api, 'booking').mockResolvedValue(sampleBooking({ orders: [sampleOrder({ status: 'CHANGED' }), sampleOrder({ order_id: 'def' })] }))
  await useOrderStore().loadBooking('abc')
  expect(useGuestStore().canOpen('def')).toBe(true)
  expect(useOrderStore().bookingOf('def')?.booking_id).toBe('abc')
})
