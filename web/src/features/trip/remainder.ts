import type { Money, Order } from '@/api/types'

export interface Remainder {
  cause: 'partlyRefunded' | 'partlyChanged'
  left: number
  total: number
  value: Money
}

// What is left of an order of which only some tickets were refunded or changed.
export function remainderOf({ status, tickets, total }: Order): Remainder | undefined {
  const valid = tickets.filter((ticket) => ticket.status === 'TICKETED')
  if (status !== 'TICKETED' || valid.length === tickets.length) return undefined
  return {
    cause: tickets.some((ticket) => ticket.status === 'REFUNDED') ? 'partlyRefunded' : 'partlyChanged',
    left: valid.length,
    total: tickets.length,
    value: { ...total, amount: valid.reduce((sum, { price }) => sum + price.amount, 0) },
  }
}
