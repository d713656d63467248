import { expect, it } from 'vitest'
import type { Setting } from './api'
import { editable, typedValue } from './typedValue'

const seconds = { standard: '600', least: '10', most: '86400' } as Setting
const amount = { standard: '100.0000', least: '0.0000', most: '100000.0000' } as Setting

it('reads numbers as people type them', () => {
  expect([' ６００ ', '86,400', '010'].map((text) => typedValue(seconds, text))).toEqual(['600', '86400', '10'])
  expect(['￥1,000.50', '0。0001', '0'].map((text) => typedValue(amount, text))).toEqual(['1000.5', '0.0001', '0'])
})

it('refuses what is out of bounds or ambiguous', () => {
  for (const text of ['', '9', '86401', '60.5', '-20', '1e3', '12,5', '60 s']) expect(typedValue(seconds, text), text).toBeUndefined()
  expect(typedValue(amount, '1.00001')).toBeUndefined()
})

it('shows amounts without trailing zeros, and whole numbers as they are', () => {
  expect(['100.0000', '0.0000', '10.5000'].map((value) => editable(amount, value))).toEqual(['100', '0', '10.5'])
  expect(editable(seconds, '600')).toBe('600')
})
