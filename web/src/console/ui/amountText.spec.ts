import { expect, it } from 'vitest'
import { parseAmount } from './amountText'

it.each([
  ['12', 2, 1200], ['12.5', 2, 1250], ['.5', 2, 50], ['0.29', 2, 29], ['12,50', 2, 1250], ['¥1,200.00', 2, 120000], ['1,200', 2, 120000],
  [' １２．５ 元', 2, 1250], ['12。5', 2, 1250], ['500', 0, 500], ['500.00', 0, 500], ['1.234', 3, 1234], ['1.000,50 €', 2, 100050],
])('reads %s with %i decimals', (typed, exponent, amount) => expect(parseAmount(typed, exponent)).toBe(amount))

it.each(['', '.', '-1', '1e3', '12.345', '1.2.3', '1.00,50', 'twelve', '9'.repeat(20)])('refuses "%s"', (typed) => expect(parseAmount(typed, 2)).toBeUndefined())
