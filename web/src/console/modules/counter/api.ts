import { get, getBlob, post } from '@/api/client'
import type { components } from '@/api/schema'
import type { NewChange, Order, Quote } from '@/api/types'

type Schemas = components['schemas']
export type CashDay = Schemas['CashDay']
export type CashMovement = Schemas['CashMovement']
export type CounterResult = Schemas['CounterResult']
export type NewCounterOrder = Schemas['NewCounterOrder']
export type NewRefund = Schemas['NewRefund']
export type Shift = Schemas['Shift']

type Query = Record<string, string | number | undefined>

const order = (id: string) => `/admin/counter/orders/${encodeURIComponent(id)}`
const shift = (id: string) => `/admin/shifts/${encodeURIComponent(id)}`
const payOutQuery = (payOut: boolean) => (payOut ? '' : '?pay_out=false')

export const counterApi = {
  hold: (body: NewCounterOrder, key: string) => post<Order>('/admin/counter/orders', body, key),
  order: (id: string, signal?: AbortSignal) => get<Order>(`/admin/orders/${encodeURIComponent(id)}`, undefined, signal),
  search: (q: string) => post<Schemas['OrderSearchResult']>('/admin/order-searches', { q }),
  // An order is paid or cancelled once, so its id makes a key that survives any reload.
  takeCash: (id: string) => post<Order>(`/admin/orders/${encodeURIComponent(id)}/payments`, { method: 'counter' }, `cash-${id}`),
  cancel: (id: string) => post<Order>(`${order(id)}/cancel`, {}, `cancel-${id}`),

  quoteRefund: (id: string, body: NewRefund, signal: AbortSignal) => post<Quote>(`${order(id)}/refund-quotes`, body, undefined, signal),
  refund: (id: string, body: NewRefund, key: string, payOut: boolean) => post<CounterResult>(`${order(id)}/refunds${payOutQuery(payOut)}`, body, key),
  quoteChange: (id: string, body: NewChange, signal: AbortSignal) => post<Quote>(`${order(id)}/change-quotes`, body, undefined, signal),
  change: (id: string, body: NewChange, key: string, payOut: boolean) => post<CounterResult>(`${order(id)}/changes${payOutQuery(payOut)}`, body, key),
  payOut: (id: string, key: string) => post<CounterResult>(`${order(id)}/payouts`, {}, key),
  cash: (id: string, signal: AbortSignal) => get<Schemas['OrderCash']>(`${order(id)}/cash`, undefined, signal),
  ticketsPdf: (id: string, query: Query) => getBlob(`${order(id)}/tickets.pdf`, query),

  shifts: (whose: 'own' | 'all', query: Query, signal: AbortSignal) => get<Schemas['Shifts']>(whose === 'own' ? '/admin/counter/shifts' : '/admin/shifts', query, signal),
  shift: (id: string, signal: AbortSignal) => get<Shift>(shift(id), undefined, signal),
  movements: (id: string, cursor: string, signal: AbortSignal) => get<Schemas['CashMovements']>(`${shift(id)}/movements`, { cursor }, signal),
  openShift: (body: Schemas['NewShift'], key: string) => post<Shift>('/admin/shifts', body, key),
  closeShift: (id: string, isOwn: boolean, body: Schemas['ShiftClosing'], key: string) => post<Shift>(`${shift(id)}/${isOwn ? 'close' : 'force-close'}`, body, key),
  shiftPdf: (id: string, query: Query) => getBlob(`${shift(id)}/report.pdf`, query),
  reconciliation: (query: Query, signal: AbortSignal) => get<Schemas['CashReconciliation']>('/admin/cash-reconciliation', query, signal),
}
