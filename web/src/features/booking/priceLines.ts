// The lines of the booking form's price.
import type { Money, OrderQuote } from '@/api/types'
import { groupedExtras } from '@/features/product/extraChoice'
import { countedName, discountName, nameOf } from '@/features/product/productText'

export interface PriceLine {
  name: string
  price: Money | undefined
}

export type PricedTicket = Pick<OrderQuote['tickets'][number], 'product' | 'extras' | 'pass' | 'discounts'>

// With more passengers, equal lines are counted and seats are left out.
export const itemisedMax = 5

const total = (amounts: readonly Money[]): number => amounts.reduce((sum, { amount }) => sum + amount, 0)

// A quoted price includes extras and discounts, which get lines of their own.
export const fareIn = ({ price, extras = [], discounts = [] }: PricedTicket & { price: Money }): Money => ({
  ...price,
  amount: price.amount - total(extras.map((extra) => extra.price)) + total(discounts.map(({ amount }) => amount)),
})

export function counted(lines: readonly PriceLine[]): PriceLine[] {
  const groups = new Map<string, PriceLine & { count: number }>()
  for (const line of lines) {
    const key = `${line.name} ${line.price?.amount}`
    groups.set(key, { ...line, count: (groups.get(key)?.count ?? 0) + 1 })
  }
  return [...groups.values()].map(({ name, price, count }) => ({ name: countedName(name, count), price: price && { ...price, amount: price.amount * count } }))
}

export const extraLines = (tickets: readonly PricedTicket[]): PriceLine[] =>
  groupedExtras(tickets.flatMap(({ extras = [] }) => extras)).map((extra) => ({ name: countedName(nameOf(extra), extra.count), price: extra.price }))

export function discountLines(tickets: readonly PricedTicket[]): { name: string; price: Money }[] {
  const all = tickets.flatMap(({ discounts = [] }) => discounts)
  return [...new Map(all.map((discount) => [discount.kind, discount.amount]))].map(([kind, amount]) => ({
    name: discountName(kind),
    price: { ...amount, amount: total(all.filter((discount) => discount.kind === kind).map((discount) => discount.amount)) },
  }))
}
