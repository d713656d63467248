import { expect, test } from 'vitest'
import { countriesWithoutRate, isRepeatedRate } from './taxRules'

const general = { from: '2026-01-01', permille: 190 }

test('rates of one day repeat each other only under the same conditions', () => {
  const rates = [general, { ...general, up_to_km: 50 }, { ...general, country: 'AT' }, { ...general, cross_border: true }, { ...general, products: ['bike'] }, { ...general, country: 'DE' }]
  expect(rates.map((rate) => isRepeatedRate(rate, rates, 'DE'))).toEqual([false, false, false, false, false, true])
})

test('a country abroad needs a rate, also if it is only passed through', () => {
  const rates = [general, { ...general, country: 'AT' }]
  expect(countriesWithoutRate(rates, [{ code: 'AT' }, { code: 'IT' }, {}], [{ km: { DE: 12, CH: 40, IT: 9 } }], 'DE')).toEqual(['IT', 'CH'])
})
