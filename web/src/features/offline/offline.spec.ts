import { expect, it, vi } from 'vitest'
import { api } from '@/api/endpoints'
import { sampleOrder, sampleTicket } from '@/test-samples'
import { pruneGuestOrders, saveGuestOrder } from './offlineSync'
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
  for (const ticket of tickets) await saveGuestOrder(sampleOrder({ order_id: ticket.ticket_id.slice(0, 3), tickets: [ticket] }), () => true)
  expect(await Promise.all(tickets.map(savedBarcode))).toEqual(['code of abc', 'code of def'])
  await pruneGuestOrders((id) => id === 'def')
  expect(await Promise.all(tickets.map(savedBarcode))).toEqual([undefined, 'code of def'])
  await pruneGuestOrders(() => false)
  expect(await readSavedTrips('guest')).toBeUndefined()
})
