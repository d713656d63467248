import { expect, it } from 'vitest'
import { ledger, ledgerAmount } from './ledgerMoney'

it.each([
  ['CNY', 2, '200.0000', '¥200.00'],
  ['EUR', 2, '0.0075', '€0.0075'],
  ['KRW', 0, '1200.0000', '₩1,200'],
  ['KRW', 0, '0.5000', '₩0.5'],
  ['', 2, '200.0000', '200.00'],
])('shows agency money in %s', (currency, exponent, amount, shown) => {
  Object.assign(ledger, { currency, exponent })
  expect(ledgerAmount(amount)).toBe(shown)
})
