import { computed, watch, type ComputedRef } from 'vue'
import { get } from '@/api/client'
import type { Booking, Order, OrderLeg } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { isBroken } from '@/features/itinerary/bookingTickets'
import { hasLeft } from '@/features/itinerary/openTickets'
import { productOf } from './useTicketTerms'

// The order in which the tickets got their trains and terms. A change of extras keeps both.
function saleOf(order: Order, orders: Order[]): Order {
  const before = order.replaces?.extras_only && orders.find(({ order_id }) => order_id === order.replaces?.order_id)
  return before ? saleOf(before, orders) : order
}

interface Doubt {
  order: Order
  leg: OrderLeg
  product: string | undefined
  soldAt: string
  isChanged: boolean
}

// Only the terms say whether a ticket can be changed at its fare, again, or after its train has left. A disruption overrides them.
function legsInDoubt({ orders, journeys }: Booking): Doubt[] {
  if (journeys.some((journey) => journey.remedies || isBroken(journey))) return []
  const ticketed = orders.filter(({ status }) => status === 'TICKETED')
  // Rebooking a ticket that a cancellation has refunded does not count as a change.
  const refunded = orders.flatMap(({ tickets }) => tickets.filter(({ status }) => status === 'REFUNDED').map(({ ticket_id }) => ticket_id))
  return ticketed.flatMap((order) =>
    order.legs.flatMap((leg) => {
      const { replaces, created_at: soldAt } = saleOf(order, orders)
      const isChanged = Boolean(replaces) && !leg.fee_free && !replaces?.ticket_ids.some((id) => refunded.includes(id))
      const products = new Set(order.tickets.filter((ticket) => ticket.leg === leg.leg).map(productOf))
      return [...products].filter((product) => hasLeft(leg) || isChanged || (product && !leg.fee_free)).map((product) => ({ order, leg, product, soldAt, isChanged }))
    }),
  )
}

async function refusedTickets({ order, leg, product, soldAt, isChanged }: Doubt, signal: AbortSignal): Promise<string[]> {
  const query = { from: leg.from.code, to: leg.to.code, sold_at: soldAt, ...(product && { product }) }
  const terms = await get('/departures/{id}/terms', { path: { id: leg.departure_id }, query, signal }).catch(() => undefined)
  const isRefused = terms && (!terms.changes.length || (terms.one_change_only && isChanged))
  return isRefused ? order.tickets.filter((ticket) => ticket.leg === leg.leg && productOf(ticket) === product).map(({ ticket_id }) => ticket_id) : []
}

// The ids of the tickets whose terms allow no change. Terms that cannot be read rule nothing out.
export function useUnchangeableTickets(booking: () => Booking): ComputedRef<string[]> {
  const legs = computed(() => legsInDoubt(booking()))
  const { data, load } = useLoad((signal) => Promise.all(legs.value.map((doubt) => refusedTickets(doubt, signal))))
  watch(() => legs.value.map(({ order, leg }) => `${order.order_id} ${leg.leg}`).join(), load, { immediate: true })
  return computed(() => data.value?.flat() ?? [])
}
