import { expect, it } from 'vitest'
import { parseTypedDate } from './typedDate'

it.each([
  ['', '2026-12-26'],
  ['+7', '2027-01-02'],
  ['＋１', '2026-12-27'],
  ['26', '2026-12-26'],
  ['3', '2027-01-03'],
  ['3号', '2027-01-03'],
  ['1228', '2026-12-28'],
  ['0105', '2027-01-05'],
  ['1/5', '2027-01-05'],
  ['1。5', '2027-01-05'],
  ['12月28日', '2026-12-28'],
  ['20270105', '2027-01-05'],
  [' 2027-1-5 ', '2027-01-05'],
])('reads %j as %s', (typed, date) => expect(parseTypedDate(typed, '2026-12-26')).toBe(date))

it('skips a month that lacks the day', () => expect(parseTypedDate('30', '2027-01-31')).toBe('2027-03-30'))

it.each(['0', '32', '13-01', '2027-02-29', '5.1.27', '12-', '1-2-3-4', 'soon', '-1'])('finds no date in %j', (typed) => {
  expect(parseTypedDate(typed, '2026-12-26')).toBeUndefined()
})
