import { expect, it } from 'vitest'
import { mirroredFares } from './returnFares'

it('mirrors station fares, and leaves those of the way back and other prices alone', () => {
  const edits = mirroredFares({
    class: 'seat',
    fares: [{ from: 'C', to: 'A', amount: 1500, key: 'C,A,seat', etag: '1', edit: null }],
    prices: [
      { from: 'A', to: 'B', amount: 800, source: 'fare', kind: 'night' },
      { from: 'A', to: 'C', amount: 1800, source: 'fare', kind: null },
      { from: 'B', to: 'C', amount: 1000, source: 'rate', kind: null },
    ],
  })
  expect(edits).toEqual([{ collection: 'fares', key: 'B,A,seat,night', value: { amount: 800 } }])
})
