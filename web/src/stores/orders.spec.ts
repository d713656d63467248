import { createPinia, setActivePinia } from 'pinia'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleOrder, sampleTicket } from '@/test-samples'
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
  const keep = store.beginRead()
  vi.spyOn(api, 'pay').mockResolvedValue(sampleOrder())
  await store.pay('abc', 'k')
  expect(keep(sampleOrder({ status: 'RESERVED' })).status).toBe('TICKETED')
  expect(store.beginRead()(sampleOrder({ status: 'REFUNDED' })).status).toBe('REFUNDED')
})
