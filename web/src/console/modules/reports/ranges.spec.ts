import { expect, it } from 'vitest'
import { presetRanges } from './ranges'

it.each([
  ['2027-01-03', 'lastWeek', '2026-12-21', '2026-12-27'],
  ['2027-01-04', 'lastWeek', '2026-12-28', '2027-01-03'],
  ['2027-01-31', 'lastMonth', '2026-12-01', '2026-12-31'],
  ['2028-03-31', 'lastMonth', '2028-02-01', '2028-02-29'],
  ['2027-03-01', 'last30', '2027-01-31', '2027-03-01'],
])('on %s, %s is %s to %s', (today, name, from, until) => expect(new Map(presetRanges(today, false)).get(name)).toEqual({ from, until }))

it('gives load the whole current month', () => {
  expect(new Map(presetRanges('2027-01-31', true)).get('thisMonth')).toEqual({ from: '2027-01-01', until: '2027-01-31' })
})
