import { useI18n } from 'vue-i18n'
import type { Entity } from '../../catalog/types'
import { usePricing } from '../context'
import { useConditionText } from '../useConditionText'
import { setsNaming, termsOf, type Term } from './terms'

type Product = Entity<'products'>

const stationsNamedMax = 4

// Short descriptions of a product, for its row in a table.
export function useProductText() {
  const { t } = useI18n()
  const pricing = usePricing()
  const parts = useConditionText(pricing.className)
  const counted = (key: string, count: number | undefined) => count !== undefined && t(`c.pricing.products.summary.${key}`, { count }, count)

  function price({ kind = 'fare', percent = kind === 'fare' ? 100 : 0, amount = 0 }: Product) {
    const share = percent > 0 && t('c.pricing.products.summary.share', { percent })
    return [share, amount > 0 && pricing.money(amount)].filter(Boolean).join(' + ') || t('c.pricing.rules.free')
  }

  function conditions(product: Product) {
    const { stations = [], station_names: names, areas = [] } = product
    const sold = parts.period(product.sold_from, product.sold_until)
    const travel = parts.period(product.travel_from, product.travel_until)
    return parts.join([
      counted('rides', product.rides),
      counted('days', product.valid_days),
      counted(product.kind === 'extra' ? 'places' : 'contingent', product.capacity),
      counted('ahead', product.days_ahead_min || undefined),
      ...parts.ofService(product),
      stations.length > stationsNamedMax ? counted('stations', stations.length) : stations.map((code) => names?.[code] ?? code).join(', '),
      areas.join(', '),
      product.passenger_types?.map(pricing.typeName).join(', '),
      product.channels?.map((channel) => t(`c.pricing.option.channel.${channel}`)).join(', '),
      sold && t('c.pricing.products.summary.sold', { period: sold }),
      travel && t('c.pricing.products.summary.travel', { period: travel }),
    ])
  }

  function termText(what: 'refund' | 'change', { choice, percent, hours }: Term) {
    const text = t(`c.pricing.terms.summary.${what}.${choice}`, { percent })
    return hours ? t('c.pricing.terms.summary.until', { text, hours }) : text
  }

  function terms(product: Product, ruleSets: Entity<'rule-sets'>[]) {
    const { source, refund, change } = termsOf(setsNaming(product.key, ruleSets, pricing.today), pricing.today)
    return source === 'own' ? `${termText('refund', refund)} · ${termText('change', change)}` : t(`c.pricing.option.terms.${source}`)
  }

  return { price, conditions, terms }
}
