import { expect, test } from 'vitest'
import { laterBy, signedMinutes } from './reschedule'

test('minutes are read as people type them', () => {
  expect(['15', '+15', '-10', '－１０', '−10', '', '1.5', 'ten'].map(signedMinutes)).toEqual([15, 15, -10, -10, -10, undefined, undefined, undefined])
})

test('a shifted time keeps its offset across midnight', () => {
  expect(laterBy('2027-01-05T00:05:00+08:00', -10)).toBe('2027-01-04T23:55:00+08:00')
})
