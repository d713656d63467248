import { get, post, put, remove } from '@/api/client'
import type { Query } from '@/api/contract'
import type { Schemas, Waiver } from '@/api/types'
import { locale } from '@/i18n'
import { download } from '../../ui/download'

export type OrderCustomer = Schemas['OrderCustomer']
export type OrderNote = Schemas['OrderNote']
export type Timeline = Schemas['OrderTimeline']
export type TimelineEntry = Schemas['OrderTimelineEntry']

// A page in the form that useList takes.
export async function listOrders(query: Query<'/admin/orders'>, signal?: AbortSignal) {
  const page = await get('/admin/orders', { query, signal })
  return { rows: page.orders, next: page.next_cursor, isUpToDate: page.up_to_date }
}

export const exportOrders = (query: Query<'/admin/order-export'>): Promise<void> =>
  download('/admin/order-export', `${query.rows}.${query.format}`, { query: { ...query, lang: locale.value } })

const wholeBooking = { scope: 'booking' } as const

export const ordersApi = {
  search: (search: Schemas['OrderSearch'], signal?: AbortSignal) => post('/admin/order-searches', { body: { ...search, ...wholeBooking }, signal }),
  searchTrains: (q: string, signal?: AbortSignal) => post('/admin/train-searches', { body: { q }, signal }),
  timeline: (id: string, signal?: AbortSignal) => get('/admin/orders/{id}/timeline', { path: { id }, query: wholeBooking, signal }),
  passengers: (id: string) => get('/admin/orders/{id}/passengers', { path: { id }, query: wholeBooking }),
  quoteWaiver: (id: string, waiver: Waiver, signal: AbortSignal) => post('/admin/orders/{id}/refund-quotes', { path: { id }, body: waiver, signal }),
  waiveFee: (id: string, waiver: Waiver, key: string) => post('/admin/orders/{id}/refunds', { path: { id }, body: waiver, key }),
  resend: (id: string, key: string) => post('/admin/orders/{id}/confirmations', { path: { id }, key }),
  correctName: (id: string, body: Schemas['NameCorrection']) => put('/admin/orders/{id}/passenger-name', { path: { id }, body }),
  correctEmail: (id: string, body: { email: string } | { phone: string }) => put('/admin/orders/{id}/email', { path: { id }, body }),
  notes: (id: string, signal?: AbortSignal) => get('/admin/orders/{id}/notes', { path: { id }, query: wholeBooking, signal }),
  addNote: (id: string, text: string, key: string) => post('/admin/orders/{id}/notes', { path: { id }, body: { text }, key }),
  deleteNote: (id: string, note: number) => remove('/admin/orders/{id}/notes/{n}', { path: { id, n: note } }),
}
