import { expect, it } from 'vitest'
import type { SeatMapCoach } from '@/api/types'
import { replacementSeats } from './replacementSeats'

const coach = (number: string, taken: string[]): SeatMapCoach => ({
  number,
  type: 'second',
  seats: [1, 2].flatMap((row) =>
    (['window', 'aisle'] as const).map((position, column) => {
      const label = `${row}${'AC'[column]}`
      return { label, row, column, position, status: taken.includes(label) ? ('taken' as const) : ('free' as const) }
    }),
  ),
})
const picks = (...seats: string[]) => seats.map((seat) => ({ coach: '01', seat }))

it('offers the nearest seat of the same kind', () => {
  expect(replacementSeats([coach('01', ['1A']), coach('02', [])], picks('1A'))).toEqual(picks('2A'))
})

it('keeps the other picks and offers none of them', () => {
  expect(replacementSeats([coach('01', ['1A'])], picks('1A', '2A'))).toEqual(picks('1C', '2A'))
})

it('goes to the next coach when this one is full', () => {
  const full = coach('01', ['1A', '1C', '2A', '2C'])
  expect(replacementSeats([full, coach('02', [])], picks('2C'))).toEqual([{ coach: '02', seat: '2C' }])
  expect(replacementSeats([full], picks('2C'))).toBeUndefined()
})
