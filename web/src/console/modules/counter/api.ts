import { get, getBlob, post } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'

export type BookingChange = Schemas['BookingChange']
export type BookingRefund = Schemas['BookingRefund']
export type CashDay = Schemas['CashDay']
export type CashMovement = Schemas['CashMovement']
export type CounterResult = Schemas['CounterResult']
export type NewCounterOrder = Schemas['NewCounterOrder']
export type Shift = Schemas['Shift']

const payOutParam = (payOut: boolean) => (payOut ? undefined : false)

export const counterApi = {
  hold: (body: NewCounterOrder, key: string) => post('/admin/counter/orders', { body, key }),
  order: (id: string, signal?: AbortSignal) => get('/admin/orders/{id}', { path: { id }, signal }),
  // Bookings are named by the id of any of their orders.
  booking: (reference: string, signal?: AbortSignal) => get('/admin/bookings/{reference}', { path: { reference }, signal }),
  search: (q: string) => post('/admin/order-searches', { body: { q, scope: 'booking' } }),
  // An order is paid or cancelled once, so its id makes a key that survives any reload.
  takeCash: (id: string) => post('/admin/orders/{id}/payments', { path: { id }, body: { method: 'counter' }, key: `cash-${id}` }),
  cancel: (id: string) => post('/admin/counter/orders/{id}/cancel', { path: { id }, body: {}, key: `cancel-${id}` }),

  alternatives: (reference: string, journey_id: string, query: { date?: string; to?: string }, signal: AbortSignal) =>
    get('/admin/bookings/{reference}/journeys/{journey_id}/alternatives', { path: { reference, journey_id }, query, signal }),
  quoteRefund: (reference: string, body: BookingRefund, signal: AbortSignal) => post('/admin/bookings/{reference}/refund-quotes', { path: { reference }, body, signal }),
  refund: (reference: string, body: BookingRefund, key: string, payOut: boolean) =>
    post('/admin/bookings/{reference}/refunds', { path: { reference }, query: { pay_out: payOutParam(payOut) }, body, key }),
  quoteChange: (reference: string, body: BookingChange, signal: AbortSignal) => post('/admin/bookings/{reference}/change-quotes', { path: { reference }, body, signal }),
  change: (reference: string, body: BookingChange, key: string, payOut: boolean) =>
    post('/admin/bookings/{reference}/changes', { path: { reference }, query: { pay_out: payOutParam(payOut) }, body, key }),
  payOut: (id: string, key: string) => post('/admin/counter/orders/{id}/payouts', { path: { id }, body: {}, key }),
  cash: (id: string, signal: AbortSignal) => get('/admin/counter/orders/{id}/cash', { path: { id }, query: { scope: 'booking' }, signal }),
  ticketsPdf: (id: string, query: Query<'/admin/counter/orders/{id}/tickets.pdf'>) => getBlob('/admin/counter/orders/{id}/tickets.pdf', { path: { id }, query }),

  shifts: (whose: 'own' | 'all', query: Query<'/admin/shifts'>, signal: AbortSignal) =>
    get(whose === 'own' ? '/admin/counter/shifts' : '/admin/shifts', { query, signal }),
  shift: (id: string, signal: AbortSignal) => get('/admin/shifts/{id}', { path: { id }, signal }),
  movements: (id: string, cursor: string, signal: AbortSignal) => get('/admin/shifts/{id}/movements', { path: { id }, query: { cursor }, signal }),
  openShift: (body: Schemas['NewShift'], key: string) => post('/admin/shifts', { body, key }),
  closeShift: (id: string, isOwn: boolean, body: Schemas['ShiftClosing'], key: string) =>
    post(isOwn ? '/admin/shifts/{id}/close' : '/admin/shifts/{id}/force-close', { path: { id }, body, key }),
  shiftPdf: (id: string, query: Query<'/admin/shifts/{id}/report.pdf'>) => getBlob('/admin/shifts/{id}/report.pdf', { path: { id }, query }),
  reconciliation: (query: Query<'/admin/cash-reconciliation'>, signal: AbortSignal) => get('/admin/cash-reconciliation', { query, signal }),
}
