import { get, getBlob, post, put } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas } from '@/api/types'
import { orderIdOf } from '@/features/itinerary/bookingTickets'
import { isSelectable } from '@/features/product/extraChoice'
import { useAccessStore } from '@/stores/access'

export type BookingChange = Schemas['BookingChange']
export type BookingRefund = Schemas['BookingRefund']
export type CashDay = Schemas['CashDay']
export type CashMovement = Schemas['CashMovement']
export type CounterResult = Schemas['CounterResult']
export type ExtrasChange = Schemas['ExtrasChange']
export type NewCounterOrder = Schemas['NewCounterOrder']
export type Shift = Schemas['Shift']

// Whose fares and quotas the user sells.
export const salesChannel = (): 'agency' | 'counter' => (useAccessStore().isReseller ? 'agency' : 'counter')

const payOutQuery = (payOut: boolean) => ({ pay_out: payOut ? undefined : false, tenders: 'all' as const })
const orderIdIn = ({ tickets }: ExtrasChange) => orderIdOf(tickets[0]!)

export const counterApi = {
  hold: (body: NewCounterOrder, key: string) => post('/admin/counter/orders', { body, key }),
  orderCard: (body: Schemas['NewCounterCardOrder'], key: string) => post('/admin/counter/card-orders', { body, key }),
  async products(signal: AbortSignal) {
    const catalog = await get('/products', { query: { channel: salesChannel() }, signal })
    return useAccessStore().isReseller ? { ...catalog, products: catalog.products.filter(({ kind }) => kind !== 'gift_card') } : catalog
  },
  extras: async ({ departure_id: id, ...ride }: { departure_id: string; from: string; to: string; class: string }, signal: AbortSignal) =>
    (await get('/departures/{id}/extras', { path: { id }, query: { ...ride, channel: salesChannel() }, signal })).extras.filter(isSelectable),
  redeem: (id: string, code: string, key: string) => post('/admin/counter/orders/{id}/vouchers', { path: { id }, body: { code }, key }),
  voucher: (id: string, signal: AbortSignal) => get('/admin/counter/orders/{id}/voucher', { path: { id }, signal }),
  order: (id: string, signal?: AbortSignal) => get('/admin/orders/{id}', { path: { id }, signal }),
  // Bookings are named by the id of any of their orders.
  booking: (reference: string, signal?: AbortSignal) => get('/admin/bookings/{reference}', { path: { reference }, signal }),
  search: (q: string) => post('/admin/order-searches', { body: { q, scope: 'booking' } }),
  // An order is paid, voided or cancelled once, so its id makes a key that survives any reload.
  pay: (id: string, tenders: Schemas['TenderShare'][]) => post('/admin/orders/{id}/payments', { path: { id }, body: { method: 'counter', tenders }, key: `cash-${id}` }),
  voidSale: (id: string) => post('/admin/counter/orders/{id}/void', { path: { id }, body: {}, key: `void-${id}` }),
  cancel: (id: string) => post('/admin/counter/orders/{id}/cancel', { path: { id }, body: {}, key: `cancel-${id}` }),

  alternatives: (reference: string, journey_id: string, query: { date?: string; to?: string }, signal: AbortSignal) =>
    get('/admin/bookings/{reference}/journeys/{journey_id}/alternatives', { path: { reference, journey_id }, query, signal }),
  quoteRefund: (reference: string, body: BookingRefund, signal: AbortSignal) => post('/admin/bookings/{reference}/refund-quotes', { path: { reference }, body, signal }),
  refund: (reference: string, body: BookingRefund, key: string, payOut: boolean) =>
    post('/admin/bookings/{reference}/refunds', { path: { reference }, query: payOutQuery(payOut), body, key }),
  quoteChange: (reference: string, body: BookingChange, signal: AbortSignal) => post('/admin/bookings/{reference}/change-quotes', { path: { reference }, body, signal }),
  change: (reference: string, body: BookingChange, key: string, payOut: boolean) =>
    post('/admin/bookings/{reference}/changes', { path: { reference }, query: payOutQuery(payOut), body, key }),
  quoteCardRefund: (id: string, body: Schemas['NewRefund'], signal: AbortSignal) => post('/admin/counter/orders/{id}/refund-quotes', { path: { id }, body, signal }),
  refundCard: (id: string, body: Schemas['NewRefund'], key: string, payOut: boolean) =>
    post('/admin/counter/orders/{id}/refunds', { path: { id }, query: payOutQuery(payOut), body, key }),
  quoteExtras: (body: ExtrasChange, signal: AbortSignal) => post('/admin/counter/orders/{id}/extras-quotes', { path: { id: orderIdIn(body) }, body, signal }),
  addInfant: (id: string, body: Schemas['NewInfant'], key: string) => post('/admin/counter/orders/{id}/infants', { path: { id }, body, key }),
  changeExtras: (body: ExtrasChange, key: string, payOut: boolean) =>
    post('/admin/counter/orders/{id}/extras', { path: { id: orderIdIn(body) }, query: payOutQuery(payOut), body, key }),
  returnFee: (id: string, body: Schemas['FeeReturn'], key: string) => post('/admin/counter/orders/{id}/fee-returns', { path: { id }, body, key }),
  payOut: (id: string, key: string) => post('/admin/counter/orders/{id}/payouts', { path: { id }, query: { tenders: 'all' }, body: {}, key }),
  cash: (id: string, signal: AbortSignal) => get('/admin/counter/orders/{id}/cash', { path: { id }, query: { scope: 'booking', tenders: 'all' }, signal }),
  ticketsPdf: (id: string, query: Query<'/admin/counter/orders/{id}/tickets.pdf'>) => getBlob('/admin/counter/orders/{id}/tickets.pdf', { path: { id }, query }),

  correctTender: (id: string, body: Schemas['NewTenderCorrection'], key: string) => post('/admin/counter/orders/{id}/tender-corrections', { path: { id }, body, key }),
  terms: (signal: AbortSignal) => get('/admin/counter/tenders', { signal }),
  setTenders: (body: Schemas['NewTenders']) => put('/admin/counter/tenders', { body }),
  shifts: (whose: 'own' | 'all', query: Query<'/admin/shifts'>, signal: AbortSignal) =>
    get(whose === 'own' ? '/admin/counter/shifts' : '/admin/shifts', { query, signal }),
  shift: (id: string, signal: AbortSignal) => get('/admin/shifts/{id}', { path: { id }, signal }),
  movements: (id: string, cursor: string, signal: AbortSignal) => get('/admin/shifts/{id}/movements', { path: { id }, query: { cursor, tenders: 'all' }, signal }),
  openShift: (body: Schemas['NewShift'], key: string) => post('/admin/shifts', { body, key }),
  closeShift: (id: string, isOwn: boolean, body: Schemas['ShiftClosing'], key: string) =>
    post(isOwn ? '/admin/shifts/{id}/close' : '/admin/shifts/{id}/force-close', { path: { id }, body, key }),
  shiftPdf: (id: string, query: Query<'/admin/shifts/{id}/report.pdf'>) => getBlob('/admin/shifts/{id}/report.pdf', { path: { id }, query }),
  reconciliation: (query: Query<'/admin/cash-reconciliation'>, signal: AbortSignal) => get('/admin/cash-reconciliation', { query, signal }),
}
