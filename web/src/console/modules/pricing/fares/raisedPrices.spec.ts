import { expect, it } from 'vitest'
import { raisedPrices, type PriceTables } from './raisedPrices'

const row = <Fields>(key: string, fields: Fields) => ({ key, etag: `"${key}"`, edit: null, ...fields })
const tables: PriceTables = {
  fares: [row('A,B,seat', { amount: 1000 })],
  'area-fares': [row('1,2', { amount: 430 }), row('1,1', { amount: 0 })],
  'conditional-fares': [row(',,,,line:X10', { amount: 20 })],
  rates: [row('seat', { minor_per_1000_km: 46_000, minimum: 200 })],
  bands: [row('seat', { rows: [{ km_from: 1, km_to: 10, amount: 300 }] })],
}

it('raises every kind of price to the rounding step, and leaves free rides free', () => {
  expect(raisedPrices(tables, 100, 50).map(({ collection, value }) => [collection, value])).toEqual([
    ['fares', { amount: 1100 }],
    ['area-fares', { amount: 450 }],
    ['conditional-fares', { amount: 50 }],
    ['rates', { minor_per_1000_km: 50_600, minimum: 200 }],
    ['bands', { rows: [{ km_from: 1, km_to: 10, amount: 350 }] }],
  ])
})
