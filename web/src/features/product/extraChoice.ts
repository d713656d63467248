// Chosen extras, and how they are sent and shown.
import type { ExtraOffer, NewPassenger, Schemas, Ticket, TicketExtra } from '@/api/types'
import { isForType } from './productStore'

// Until the train is known, an extra may cost `percent` of the fare on top of its price.
export type ListedExtra = ExtraOffer & { percent?: number }

// The number of units, by the code of the extra.
export type ExtraCounts = Record<string, number>

// The fee for a seat is added by the server.
export const isSelectable = ({ category }: Pick<ExtraOffer, 'category'>): boolean => category !== 'seat_choice'

export const hasChosenSeat = ({ extras = [] }: Pick<Ticket, 'extras'>): boolean => !extras.every(isSelectable)

// The operator chooses the codes, so `constructor` may be one.
export const unitsOf = (counts: ExtraCounts | undefined, code: string): number => (counts && Object.hasOwn(counts, code) ? counts[code]! : 0)

export const extrasBody = (counts: ExtraCounts): Schemas['NewExtra'][] => Object.entries(counts).flatMap(([code, quantity]) => (quantity ? { code, quantity } : []))

// What a passenger of a form has chosen for one direction, as far as the form still offers it to them.
export const chosenExtras = (who: NewPassenger, journey: number, offers: readonly ExtraOffer[]): { code: string; quantity: number }[] =>
  offers.flatMap((offer) => {
    const quantity = Math.min(unitsOf(who.extraCounts?.[journey], offer.code), offer.per_ticket_max)
    return quantity && !who.on_lap && isForType(offer, who.type) ? { code: offer.code, quantity } : []
  })

// The codes that somebody has chosen, and `offers` lack.
export const unofferedExtras = (chosen: readonly ExtraCounts[], offers: readonly ExtraOffer[]): string[] =>
  [...new Set(chosen.flatMap(extrasBody).map(({ code }) => code))].filter((code) => !offers.some((offer) => offer.code === code))

// The codes that each passenger gets of `units`. They are spread over those who may have them, because each ticket has a limit.
export function spreadExtras(types: readonly string[], units: readonly Pick<ExtraOffer, 'code' | 'passenger_types'>[]): string[][] {
  const given = types.map((): string[] => [])
  units.forEach((unit, index) => {
    const owners = given.filter((_, at) => isForType(unit, types[at]!))
    const earlier = units.slice(0, index).filter(({ code }) => code === unit.code).length
    const owner = owners[earlier % owners.length] ?? given[0]
    owner?.push(unit.code)
  })
  return given
}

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

// What a ticket has can be kept or removed, also if it is fully booked or no longer on sale.
export function extrasForTicket({ extras = [], passenger }: Ticket, onSale: readonly ExtraOffer[]): ExtraOffer[] {
  const owned = countsOf(extras)
  const sold = onSale.filter((offer) => isSelectable(offer) && isForType(offer, passenger.type))
  const withdrawn = new Map(extras.filter((unit) => isSelectable(unit) && !sold.some(({ code }) => code === unit.code)).map((unit) => [unit.code, unit]))
  return [
    ...sold.map((offer) => (offer.available === undefined ? offer : { ...offer, available: offer.available + unitsOf(owned, offer.code) })),
    ...[...withdrawn.values()].map((unit) => ({ ...unit, description: '', description_en: '', passenger_types: [], per_ticket_max: unitsOf(owned, unit.code) })),
  ]
}
