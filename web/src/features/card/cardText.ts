// Passes and gift cards in words.
import type { OrderCard, Schemas } from '@/api/types'
import { nameOf, productText as pt } from '@/features/product/productText'
import { dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useSettingsStore } from '@/stores/settings'
import { ridesLeft } from './passRules'

export const ridesText = (card: OrderCard): string => (card.rides ? pt('card.ridesLeft', { left: ridesLeft(card), count: card.rides }) : pt('card.unlimited'))

export const validityText = ({ first_day, last_day }: OrderCard): string =>
  first_day && last_day ? pt('card.validFromTo', { first: dayText(first_day, 'long'), last: dayText(last_day, 'long') }) : ''

export function refundText({ refund_fee_percent: percent = 0 }: Pick<OrderCard, 'refund_fee_percent'>): string {
  if (percent >= 100) return pt('card.noRefund')
  return percent ? pt('card.refundFee', { percent }) : pt('card.refundFree')
}

// Why a paid pass can no longer be used.
export function spentText(card: OrderCard): string | undefined {
  const today = useSettingsStore().settings?.today
  if (today && card.last_day && card.last_day < today) return pt('card.status.ended')
  return ridesLeft(card) ? undefined : pt('card.status.usedUp')
}

export function scopeRows({ stations, classes, kinds, kind_names, numbers }: Schemas['RideScope']): { label: string; text: string }[] {
  const known = useSettingsStore().settings?.place_classes ?? []
  const className = (code: string): string => nameOf(known.find((each) => each.class === code) ?? { name: code, name_en: code })
  const lists = { stations: stations.map(placeName), classes: classes.map(className), kinds: kind_names ?? kinds, numbers }
  const rows = Object.entries(lists).flatMap(([name, list]) => (list.length ? { label: pt(`card.${name}`), text: list.join(' · ') } : []))
  return rows.length ? rows : [{ label: pt('card.stations'), text: pt('card.anywhere') }]
}
