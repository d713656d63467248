import { expect, it } from 'vitest'
import { tiersFrom } from './tiers'

it('reads fees and counts as people type them', () => {
  expect(tiersFrom('¥０．５', [{ after: '1,000', fee: '0.0075元' }])).toEqual([{ from: 0, fee: '0.5000' }, { from: 1000, fee: '0.0075' }])
})

it.each([
  ['0.00001', []],
  ['-1', []],
  ['1', [{ after: '0', fee: '1' }]],
  ['1', [{ after: '1.5', fee: '1' }]],
  ['1', [{ after: '20', fee: '1' }, { after: '10', fee: '1' }]],
  ['1', [{ after: '10', fee: '' }]],
])('refuses %s with %j', (fee, further) => {
  expect(tiersFrom(fee, further)).toBeUndefined()
})
