import { reactive, shallowReactive } from 'vue'
import { defineStore } from 'pinia'
import { api } from '@/api/endpoints'
import type { Booking, BookingChange, NewOrder, NewWaiting, Order, PaymentMethod, Schemas } from '@/api/types'
import { useGuestStore } from '@/features/guest/guestStore'

// The bookings and orders that pages show, each once.
export const useOrderStore = defineStore('orders', () => {
  const guest = useGuestStore()
  const byId = reactive(new Map<string, Order>())
  const bookings = shallowReactive(new Map<string, Booking>())
  // Numbers reads as they begin and actions as they end, so that a slow read cannot undo something newer.
  let clock = 0
  const versions = new Map<string, number>()
  const isOutdated = (bookingId: string, version: number): boolean => version < (versions.get(bookingId) ?? 0)

  // Lists and the responses of actions do not say which tickets were used at a gate.
  function put(order: Order): Order {
    const used = new Set(byId.get(order.order_id)?.tickets.flatMap(({ ticket_id, checked_in }) => (checked_in ? ticket_id : [])))
    const tickets = order.tickets.map((ticket) => (used.has(ticket.ticket_id) ? { ...ticket, checked_in: true as const } : ticket))
    const merged = { ...order, tickets }
    byId.set(order.order_id, merged)
    return merged
  }

  function bookingOf(orderId: string): Booking | undefined {
    const booking = bookings.get(byId.get(orderId)?.booking_id ?? '')
    return booking && { ...booking, orders: booking.orders.map((order) => byId.get(order.order_id) ?? order) }
  }

  function putBooking(booking: Booking, version: number): Booking {
    const id = booking.booking_id
    if (!bookings.has(id) || !isOutdated(id, version)) {
      versions.set(id, version)
      guest.shareAccess(booking.orders.map(({ order_id }) => order_id))
      booking.orders.forEach(put)
      bookings.set(id, booking)
    }
    return bookingOf(id) ?? booking
  }

  // Call it before a read. The function it returns stores a booking of the response.
  function beginRead(): (booking: Booking) => Booking {
    const version = ++clock
    return (booking) => putBooking(booking, version)
  }

  const loadBooking = (orderId: string): Promise<Booking> => api.booking(orderId).then(beginRead())

  async function load(id: string): Promise<Order> {
    const version = ++clock
    const order = await api.order(id)
    return (isOutdated(order.booking_id, version) && byId.get(id)) || put(order)
  }

  // An action answers with one order, but may change every journey. It has succeeded even if they cannot be read.
  async function act(response: Promise<Order>): Promise<Order> {
    const order = await response
    versions.set(order.booking_id, ++clock)
    const booking = bookings.has(order.booking_id) && (await loadBooking(order.booking_id).catch(() => undefined))
    return booking ? order : put(order)
  }

  function forget(orderIds: string[]): void {
    for (const id of orderIds) for (const map of [byId, bookings, versions]) map.delete(id)
  }

  return {
    byId,
    bookingOf,
    beginRead,
    load,
    loadBooking,
    forget,
    clear: (): void => forget([...byId.keys()]),
    // A saved copy is older than anything from the server.
    restore: (booking: Booking): Booking => putBooking(booking, 0),
    create: (order: NewOrder, key: string): Promise<Order> => act(api.createOrder(order, key)),
    join: (waiting: NewWaiting, key: string): Promise<Order> => act(api.joinWaitlist(waiting, key)),
    pay: (id: string, key: string, method?: PaymentMethod): Promise<Order> => act(api.pay(id, key, method)),
    cancel: (id: string, key: string): Promise<Order> => act(api.cancel(id, key)),
    refund: (id: string, tickets: string[], quote: string, key: string, asCredit?: true): Promise<Order> => act(api.refund(id, tickets, quote, key, asCredit)),
    orderCard: (order: Schemas['NewCardOrder'], key: string): Promise<Order> => act(api.orderCard(order, key)),
    refundCard: (id: string, refund: Schemas['NewRefund'], key: string): Promise<Order> => act(api.refundCard(id, refund, key)),
    changeExtras: (id: string, change: Schemas['ExtrasChange'], key: string): Promise<Order> => act(api.changeExtras(id, change, key)),
    addInfant: (id: string, body: Schemas['NewInfant'], key: string): Promise<Order> => act(api.addInfant(id, body, key)),
    async changeNames(reference: string, passengers: Schemas['NameChange'][]): Promise<void> {
      await api.changeNames(reference, passengers)
      await loadBooking(reference).catch(() => undefined)
    },
    redeem: (id: string, code: string, key: string): Promise<Order> => act(api.redeemVoucher(id, code, key)),
    change: (id: string, change: BookingChange, quote: string, key: string): Promise<Order> => act(api.change(id, change, quote, key)),
  }
})
