import type { Edit, Entity } from '../../catalog/types'

export interface PriceTables {
  fares: Entity<'fares'>[]
  'area-fares': Entity<'area-fares'>[]
  'conditional-fares': Entity<'conditional-fares'>[]
  rates: Entity<'rates'>[]
  bands: Entity<'bands'>[]
}

// The edits that change every price by a share in thousandths, rounded to the step. No price falls to nothing.
export function raisedPrices(tables: PriceTables, permille: number, step: number): Edit[] {
  const raised = (amount: number, unit = step): number => amount && Math.max(Math.round((amount * (1000 + permille)) / 1000 / unit), 1) * unit
  const band = ({ km_from, km_to, amount = 0, parts }: Entity<'bands'>['rows'][number]) =>
    parts ? { km_from, km_to, parts: Object.fromEntries(Object.entries(parts).map(([name, part]) => [name, raised(part)])) } : { km_from, km_to, amount: raised(amount) }
  return [
    ...(['fares', 'area-fares', 'conditional-fares'] as const).flatMap((collection) => tables[collection].filter(({ amount }) => amount > 0).map(({ key, etag, amount }): Edit => ({ collection, key, etag, value: { amount: raised(amount) } }))),
    ...tables.rates.map(({ key, etag, minor_per_1000_km, minimum = 0 }): Edit => ({ collection: 'rates', key, etag, value: { minor_per_1000_km: raised(minor_per_1000_km, 1), minimum: raised(minimum) } })),
    ...tables.bands.map(({ key, etag, rows }): Edit => ({ collection: 'bands', key, etag, value: { rows: rows.map(band) } })),
  ]
}
