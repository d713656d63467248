import { update } from 'idb-keyval'
import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleBooking, sampleOrder, sampleTicket } from '@/test-samples'
import { pruneGuestOrders, saveGuestBooking } from './offlineSync'
import { readSavedTrips, savedBarcode } from './savedTrips'

vi.mock('idb-keyval', () => {
  const entries = new Map<string, unknown>()
  return {
    createStore: () => undefined,
    get: async (key: string) => entries.get(key),
    del: async (key: string) => void entries.delete(key),
    update: async (key: string, edit: (value: unknown) => unknown) => void entries.set(key, edit(entries.get(key))),
  }
})

it("removes a guest's order and its barcode once its link no longer opens", async () => {
  vi.spyOn(api, 'ticketCode').mockImplementation(async (id) => `code of ${id}`)
  const tickets = ['abc', 'def'].map((id) => sampleTicket(1, { ticket_id: `${id}-1` }))
  for (const ticket of tickets) {
    const id = ticket.ticket_id.slice(0, 3)
    await saveGuestBooking(sampleBooking({ booking_id: id, orders: [sampleOrder({ order_id: id, tickets: [ticket] })] }), () => true)
  }
  expect(await Promise.all(tickets.map(savedBarcode))).toEqual(['code of abc', 'code of def'])
  await pruneGuestOrders((id) => id === 'def')
  expect(await Promise.all(tickets.map(savedBarcode))).toEqual([undefined, 'code of def'])
  await pruneGuestOrders(() => false)
  expect(await readSavedTrips('guest')).toBeUndefined()
})

it('opens an order that an earlier release saved', async () => {
  const order = { ...sampleOrder(), booking_id: undefined, booking_reference: undefined }
  await update('trips.guest', () => ({ owner: '', savedAt: '', barcodes: {}, trips: [{ order, savedAt: '' }] }))
  expect((await readSavedTrips('guest'))?.trips[0]?.booking).toMatchObject({
    reference: 'K7QM2XPD',
    orders: [{ booking_id: 'abc' }],
    journeys: [{ legs: [{ service: 'G101', ticket_ids: ['abc-1'] }] }],
  })
})
