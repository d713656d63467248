import { expect, it } from 'vitest'
import { nextCell } from './gridKeys'

// 0 1 | 2
// 3   | 4
//   5
const centres = [[0, 0], [40, 0], [120, 0], [0, 40], [120, 40], [40, 80]].map(([x, y]) => ({ x: x!, y: y! }))

it.each([
  [0, 'ArrowRight', 1],
  [1, 'ArrowRight', 2],
  [3, 'ArrowRight', 4],
  [1, 'ArrowDown', 5],
  [3, 'ArrowDown', 5],
  [4, 'ArrowUp', 2],
  [0, 'ArrowLeft', 0],
  [2, 'Home', 0],
  [3, 'End', 4],
  [5, 'End', 5],
  [0, 'Tab', undefined],
])('goes from %i by %s to %s', (from, key, to) => {
  expect(nextCell(centres, from, { key, ctrlKey: false })).toBe(to)
})

it('goes to the ends of the coach with Ctrl', () => {
  expect(nextCell(centres, 3, { key: 'Home', ctrlKey: true })).toBe(0)
  expect(nextCell(centres, 3, { key: 'End', ctrlKey: true })).toBe(5)
})
