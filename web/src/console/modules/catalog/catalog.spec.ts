import { expect, it } from 'vitest'
import { keyOf, keyParts } from './api'
import { daysValues, runsOn, withDates } from './days/days'
import { changeLines, stopTimes } from './drafts/changeLines'
import { instantIn } from './drafts/zonedTime'

it('writes keys as the API does', () => {
  expect([keyOf('LIS', 'OPO', 'seat', null), keyOf('A/B,~\\'), keyOf('..'), keyOf('', '')]).toEqual(['LIS,OPO,seat', 'A~2FB~2C~7E~5C', '~2E~2E', ','])
  expect(keyParts('A~2FB~2C,2027-01-10')).toEqual(['A/B,', '2027-01-10'])
})

it('keeps only the exceptions that a calendar needs', () => {
  const weekdays = daysValues({ weekdays: [1, 2, 3, 4, 5], until: '2027-01-31' })
  const [friday, saturday] = ['2027-01-08', '2027-01-09']
  expect(withDates(weekdays, [friday, saturday], false)).toMatchObject({ added: [], removed: [friday] })
  expect(withDates(withDates(weekdays, [friday], false), [friday, saturday], true)).toMatchObject({ added: [saturday], removed: [] })
  expect([friday, saturday, '2027-02-01'].map((day) => runsOn(weekdays, day))).toEqual([true, false, false])
})

it('reads a time in the operator’s zone', () => {
  expect(instantIn('2027-01-10T03:00', 'Asia/Shanghai')).toBe('2027-01-09T19:00:00Z')
  expect(instantIn('2027-03-28T03:30', 'Europe/Berlin')).toBe('2027-03-28T01:30:00Z')
  expect([instantIn('2027-03-28T02:30', 'Europe/Berlin'), instantIn('', 'UTC')]).toEqual([undefined, undefined])
})

it('lists only the fields and stops that an edit changes', () => {
  const [first, last] = [{ station: 'A', depart: '23:00' }, { station: 'C', arrive: '25:00' }]
  const before = { numbers: ['C1'], kind: null, days: { removed: [] }, stops: [first, last] }
  const after = { numbers: ['C1'], kind: 'bus', days: { removed: ['2027-01-01'] }, stops: [first, { station: 'B', depart: '24:10' }, last] }
  expect(changeLines({ before, after, station_names: { B: 'Bton' } }, { field: (name) => name, value: () => undefined, stop: stopTimes })).toEqual([
    { label: 'kind', before: '', after: 'bus' },
    { label: 'days › removed', before: '', after: '2027-01-01' },
    { label: 'Bton', before: '', after: '00:10 +1' },
  ])
})
