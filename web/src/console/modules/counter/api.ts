import { get, getBlob, post } from '@/api/client'
import type { Query } from '@/api/contract'
import type { NewChange, Schemas } from '@/api/types'

export type CashDay = Schemas['CashDay']
export type CashMovement = Schemas['CashMovement']
export type CounterResult = Schemas['CounterResult']
export type NewCounterOrder = Schemas['NewCounterOrder']
export type NewRefund = Schemas['NewRefund']
export type Shift = Schemas['Shift']

const payOutParam = (payOut: boolean) => (payOut ? undefined : false)

export const counterApi = {
  hold: (body: NewCounterOrder, key: string) => post('/admin/counter/orders', { body, key }),
  order: (id: string, signal?: AbortSignal) => get('/admin/orders/{id}', { path: { id }, signal }),
  search: (q: string) => post('/admin/order-searches', { body: { q } }),
  // An order is paid or cancelled once, so its id makes a key that survives any reload.
  takeCash: (id: string) => post('/admin/orders/{id}/payments', { path: { id }, body: { method: 'counter' }, key: `cash-${id}` }),
  cancel: (id: string) => post('/admin/counter/orders/{id}/cancel', { path: { id }, body: {}, key: `cancel-${id}` }),

  quoteRefund: (id: string, body: NewRefund, signal: AbortSignal) => post('/admin/counter/orders/{id}/refund-quotes', { path: { id }, body, signal }),
  refund: (id: string, body: NewRefund, key: string, payOut: boolean) =>
    post('/admin/counter/orders/{id}/refunds', { path: { id }, query: { pay_out: payOutParam(payOut) }, body, key }),
  quoteChange: (id: string, body: NewChange, signal: AbortSignal) => post('/admin/counter/orders/{id}/change-quotes', { path: { id }, body, signal }),
  change: (id: string, body: NewChange, key: string, payOut: boolean) =>
    post('/admin/counter/orders/{id}/changes', { path: { id }, query: { pay_out: payOutParam(payOut) }, body, key }),
  payOut: (id: string, key: string) => post('/admin/counter/orders/{id}/payouts', { path: { id }, body: {}, key }),
  cash: (id: string, signal: AbortSignal) => get('/admin/counter/orders/{id}/cash', { path: { id }, signal }),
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
