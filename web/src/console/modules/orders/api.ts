import { get, post, remove } from '@/api/client'
import type { components } from '@/api/schema'
import type { Order, Passengers, Waiver } from '@/api/types'

type Schemas = components['schemas']
export type OrderCustomer = Schemas['OrderCustomer']
export type OrderNote = Schemas['OrderNote']
export type Timeline = Schemas['OrderTimeline']
export type TimelineEntry = Schemas['OrderTimelineEntry']

type OrderQuery = Partial<Record<'status' | 'channel' | 'from' | 'until' | 'departure' | 'customer' | 'sort' | 'cursor', string>> & { limit?: number }

// A page in the form that useList takes.
export async function listOrders(query: OrderQuery, signal?: AbortSignal) {
  const page = await get<Schemas['StaffOrdersPage']>('/admin/orders', query, signal)
  return { rows: page.orders, next: page.next_cursor, isUpToDate: page.up_to_date }
}

const at = (id: string) => `/admin/orders/${encodeURIComponent(id)}`

export const ordersApi = {
  search: (search: Schemas['OrderSearch'], signal?: AbortSignal) => post<Schemas['OrderSearchResult']>('/admin/order-searches', search, undefined, signal),
  searchTrains: (q: string, signal?: AbortSignal) => post<Schemas['TrainSearchResult']>('/admin/train-searches', { q }, undefined, signal),
  order: (id: string, signal?: AbortSignal) => get<Order>(at(id), undefined, signal),
  timeline: (id: string, signal?: AbortSignal) => get<Timeline>(`${at(id)}/timeline`, undefined, signal),
  passengers: (id: string) => get<Passengers>(`${at(id)}/passengers`),
  takeCash: (id: string, key: string) => post<Order>(`${at(id)}/payments`, { method: 'counter' }, key),
  waiveFee: (id: string, waiver: Waiver, key: string) => post<Order>(`${at(id)}/refunds`, waiver, key),
  resend: (id: string, key: string) => post<undefined>(`${at(id)}/confirmations`, undefined, key),
  notes: (id: string, signal?: AbortSignal) => get<Schemas['OrderNotes']>(`${at(id)}/notes`, undefined, signal),
  addNote: (id: string, text: string, key: string) => post<OrderNote>(`${at(id)}/notes`, { text }, key),
  deleteNote: (id: string, note: number) => remove(`${at(id)}/notes/${note}`),
}
