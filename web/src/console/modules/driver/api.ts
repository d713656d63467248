import { get, getBlob, post, put } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type Passenger = Schemas['DriverPassenger']
export type Ride = Schemas['OnBoardRide']
export type Sale = Schemas['OnBoardSale']
export type VoidableSale = Schemas['VoidableSale']
export type Refund = Schemas['OnBoardRefund']

export const driverApi = {
  drivers: (id: string, signal: AbortSignal) => get('/admin/departures/{id}/drivers', { path: { id }, signal }),
  assign: (id: string, body: Schemas['DriverAssignment']) => put('/admin/departures/{id}/drivers', { path: { id }, body }),
  departures: async (signal: AbortSignal) => (await get('/admin/driver/departures', { signal })).departures,
  delay: (id: string, body: Schemas['DelayRun']) => post('/admin/driver/departures/{id}/delay', { path: { id }, body }),
  quote: (id: string, body: Ride, signal: AbortSignal) => post('/admin/driver/departures/{id}/quotes', { path: { id }, body, signal }),
  sell: (id: string, body: Sale, key: string) => post('/admin/driver/departures/{id}/sales', { path: { id }, body, key }),
  barcodes: async (id: string, signal: AbortSignal) => (await get('/admin/driver/orders/{id}/barcodes', { path: { id }, signal })).tickets,
  ticketsPdf: (id: string, query: Query<'/admin/driver/orders/{id}/tickets.pdf'>) => getBlob('/admin/driver/orders/{id}/tickets.pdf', { path: { id }, query }),
  payOut: (id: string, order_id: string, key: string) => post('/admin/driver/departures/{id}/payouts', { path: { id }, body: { order_id }, key }),
  voidSale: (id: string, order_id: string, key: string) => post('/admin/driver/departures/{id}/voids', { path: { id }, body: { order_id }, key }),
}
