import { computed, watch, type ComputedRef } from 'vue'
import { get } from '@/api/client'
import type { Booking, Order, OrderLeg } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { isBroken } from '@/features/itinerary/bookingTickets'
import { hasLeft } from '@/features/itinerary/openTickets'

// Only the terms say whether a ticket can be changed again, or after its train has left. A disruption overrides them.
function legsInDoubt({ orders, journeys }: Booking): { order: Order; leg: OrderLeg }[] {
  if (journeys.some((journey) => journey.remedies || isBroken(journey))) return []
  const ticketed = orders.filter(({ status }) => status === 'TICKETED')
  return ticketed.flatMap((order) => order.legs.filter((leg) => hasLeft(leg) || (order.replaces && !leg.fee_free)).map((leg) => ({ order, leg })))
}

async function refusedTickets(order: Order, leg: OrderLeg, signal: AbortSignal): Promise<string[]> {
  const query = { from: leg.from.code, to: leg.to.code, sold_at: order.created_at }
  const terms = await get('/departures/{id}/terms', { path: { id: leg.departure_id }, query, signal }).catch(() => undefined)
  const isRefused = terms && (!terms.changes.length || (terms.one_change_only && order.replaces && !leg.fee_free))
  return isRefused ? order.tickets.filter((ticket) => ticket.leg === leg.leg).map(({ ticket_id }) => ticket_id) : []
}

// The ids of the tickets whose terms allow no change. Terms that cannot be read rule nothing out.
export function useUnchangeableTickets(booking: () => Booking): ComputedRef<string[]> {
  const legs = computed(() => legsInDoubt(booking()))
  const { data, load } = useLoad((signal) => Promise.all(legs.value.map(({ order, leg }) => refusedTickets(order, leg, signal))))
  watch(() => legs.value.map(({ order, leg }) => `${order.order_id} ${leg.leg}`).join(), load, { immediate: true })
  return computed(() => data.value?.flat() ?? [])
}
