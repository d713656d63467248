import type { Order, OrderStatus } from '@/api/types'
import { validityText } from '@/features/card/cardText'
import { awaitsConfirmation, orderLegs } from '@/features/order/orderLegs'
import { nameOf } from '@/features/product/productText'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import type { Tone } from '../../ui/StatusTag.vue'

export const statusTones: Record<OrderStatus, Tone> = {
  RESERVED: 'warn', TICKETED: 'good', INIT: 'warn', PAID: 'warn', CHANGED: 'neutral', REFUNDED: 'neutral', CANCELLED: 'neutral', EXPIRED: 'neutral',
}

export type TagStatus = OrderStatus | 'unconfirmed'

export const tagStatus = (order: Order, status = order.status): TagStatus => (awaitsConfirmation(order) ? 'unconfirmed' : status)

export const orderPath = ({ order_id }: { order_id: string }) => `/orders/${order_id}`

// By the station's clock.
export const departureTime = (instant: string | null) => (instant ? `${dayText(dayOf(instant))} ${clockTime(instant)}` : '')

// The leg after which a round trip turns back: the one before the longest stay.
function turningLeg({ legs }: Order): Order['legs'][number] | undefined {
  if (legs.length < 2 || legs[0]?.from?.code !== legs.at(-1)?.to?.code) return undefined
  const stays = legs.slice(1).map((next, index) => Date.parse(next.departs_at ?? '') - Date.parse(legs[index]?.arrives_at ?? ''))
  return legs[stays.indexOf(Math.max(...stays))]
}

// The whole journey of an order, its first choice while it waits, or its card. `others` counts further legs or choices.
export function journeyOf(order: Order) {
  if (order.card) return { route: nameOf(order.card), train: validityText(order.card), others: 0 }
  const legs = orderLegs(order)
  const [first] = legs
  const last = order.legs.length ? legs.at(-1) : first
  const turn = turningLeg(order)
  return {
    route: first ? `${placeName(first.from)} ${turn ? '⇄' : '→'} ${placeName((turn ?? last)?.to)}` : '',
    train: [first?.service, departureTime(first?.departs_at ?? null)].filter(Boolean).join(' · '),
    others: Math.max(legs.length - 1, 0),
  }
}

// The tickets of the first leg are one for each passenger; masked names cannot tell people apart.
export const passengerNames = ({ tickets, card }: Order) =>
  card?.holder ? [card.holder.name] : tickets.filter(({ leg }) => leg === tickets[0]?.leg).map(({ passenger }) => passenger.name)

// The fares, passes and extras of an order, each named once.
export const productNames = ({ tickets }: Order): string =>
  [...new Set(tickets.flatMap(({ product, pass, extras = [] }) => [product ?? [], pass ?? [], extras].flat().map(nameOf)))].join(' · ')
