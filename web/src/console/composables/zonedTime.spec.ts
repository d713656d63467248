import { expect, it } from 'vitest'
import { instantIn } from './zonedTime'

it.each([
  ['Asia/Shanghai', '2027-01-18T09:00', '2027-01-18T01:00:00.000Z'],
  ['Asia/Kathmandu', '2027-01-18T00:00', '2027-01-17T18:15:00.000Z'],
  ['Europe/Berlin', '2027-03-28T01:30', '2027-03-28T00:30:00.000Z'],
  ['Europe/Berlin', '2027-03-28T03:30', '2027-03-28T01:30:00.000Z'],
  ['America/New_York', '2027-03-14T03:30:15', '2027-03-14T07:30:15.000Z'],
])('reads a time in %s: %s', (zone, typed, instant) => expect(instantIn(zone, typed)).toBe(instant))
