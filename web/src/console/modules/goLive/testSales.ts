// The test orders that going live ends, in words.
import type { Schemas } from '@/api/types'
import { i18n } from '@/i18n'

const kinds = ['tickets', 'passes', 'gift_cards', 'waitlist_requests'] as const

export function describeTestSales(sales: Schemas['TestSales']): string {
  const { t } = i18n.global
  const parts = kinds.filter((kind) => sales[kind] > 0).map((kind) => t(`c.goLive.testSales.kinds.${kind}`, { count: sales[kind] }))
  return parts.length ? parts.join(t('c.goLive.testSales.separator')) : t('c.goLive.testSales.kinds.unpaid', { count: sales.order_count })
}
