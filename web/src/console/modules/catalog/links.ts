import { keyOf, keyParts } from './api'
import type { Collection } from './types'

export const serviceLink = (key: string) => `/catalog/services/${encodeURIComponent(key)}/edit`

const pages: Partial<Record<Collection | string, string>> = {
  network: '/settings',
  'selling-settings': '/settings',
  'invoice-terms': '/settings',
  classes: '/catalog/seat-maps',
  'coach-layouts': '/catalog/seat-maps',
  formations: '/catalog/formations',
  'formation-rules': '/catalog/formations',
  festivals: '/catalog/rules',
  'rule-sets': '/catalog/rules',
  'passenger-types': '/catalog/fares?tab=passengers',
  products: '/catalog/products',
  'product-order': '/catalog/products',
  'order-discounts': '/catalog/products',
  quotas: '/catalog/quotas',
  carriers: '/catalog/lines',
  lines: '/catalog/lines',
  'own-changes': '/catalog/own-changes',
}

// The page on which an entity is edited.
export function editorLink(collection: string, key: string): string {
  const [first = ''] = keyParts(key)
  if (collection === 'services' || collection === 'departures') return serviceLink(keyOf(first))
  if (['stations', 'transfer-times', 'sale-times'].includes(collection)) return `/catalog/stations?q=${encodeURIComponent(first)}`
  if (collection === 'calendars') return `/catalog/calendars?q=${encodeURIComponent(first)}`
  return pages[collection] ?? '/catalog/fares'
}
