import { get } from '@/api/client'
import type { ExtraOffer, StationRef } from '@/api/types'
import { useSettingsStore } from '@/stores/settings'

export interface Ride {
  departure_id: string
  from: StationRef
  to: StationRef
}

export const sellsExtras = (): boolean => useSettingsStore().settings?.product_kinds?.includes('extra') ?? false

export async function extrasOn({ departure_id: id, from, to }: Ride, classCode: string, signal?: AbortSignal): Promise<ExtraOffer[]> {
  return (await get('/departures/{id}/extras', { path: { id }, query: { from: from.code, to: to.code, class: classCode }, signal })).extras
}

export const seatFeeIn = (offers: readonly ExtraOffer[] = []): ExtraOffer | undefined => offers.find(({ category }) => category === 'seat_choice')

// What every train of a journey offers, at the price for all of them: a bicycle is no use on one train only.
export function extrasOfJourney([first = [], ...others]: readonly ExtraOffer[][]): ExtraOffer[] {
  return first.flatMap((offer) => {
    const all = [offer, ...others.flatMap((offers) => offers.filter(({ code }) => code === offer.code))]
    if (all.length <= others.length) return []
    const available = offer.available === undefined ? undefined : Math.min(...all.map((each) => each.available ?? Infinity))
    return { ...offer, available, price: { ...offer.price, amount: all.reduce((sum, { price }) => sum + price.amount, 0) } }
  })
}
