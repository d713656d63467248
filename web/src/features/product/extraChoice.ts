// Chosen extras, and how they are sent and shown.
import type { ExtraOffer, Schemas, TicketExtra } from '@/api/types'

// The number of units, by the code of the extra.
export type ExtraCounts = Record<string, number>

// The fee for a seat is added by the server.
export const isSelectable = ({ category }: Pick<ExtraOffer, 'category'>): boolean => category !== 'seat_choice'

// The operator chooses the codes, so `constructor` may be one.
export const unitsOf = (counts: ExtraCounts | undefined, code: string): number => (counts && Object.hasOwn(counts, code) ? counts[code]! : 0)

export const extrasBody = (counts: ExtraCounts): Schemas['NewExtra'][] => Object.entries(counts).flatMap(([code, quantity]) => (quantity ? { code, quantity } : []))

// One entry for each extra, with the price of all its units.
export function groupedExtras(units: readonly TicketExtra[] = []): (TicketExtra & { count: number })[] {
  const groups = new Map<string, TicketExtra & { count: number }>()
  for (const unit of units) {
    const known = groups.get(unit.code)
    groups.set(unit.code, { ...unit, count: (known?.count ?? 0) + 1, price: { ...unit.price, amount: (known?.price.amount ?? 0) + unit.price.amount } })
  }
  return [...groups.values()]
}

export const countsOf = (units: readonly TicketExtra[] = []): ExtraCounts =>
  Object.fromEntries(groupedExtras(units.filter(isSelectable)).map(({ code, count }) => [code, count]))
