import { describe, expect, it } from 'vitest'
import { highlightsOf, inlineText, tableColumns } from './resultShape'

describe('highlightsOf', () => {
  it('finds the PNR, the fare and ticket numbers however their keys are written', () => {
    expect(highlightsOf({ PNR: 'KQ7F3M', total: 9, fare: 0, ticket_nos: ['999-1234567890'], note: 'x' })).toEqual({
      pnr: 'KQ7F3M', fare: '0', tickets: ['999-1234567890'], rest: { total: 9, note: 'x' },
    })
  })

  it('leaves alone what only has the name', () => {
    const result = { pnr: { code: 'KQ7F3M' }, tickets: 2, ticketNos: [{ number: '999-1234567890' }], fare: null }
    expect(highlightsOf(result)).toEqual({ tickets: [], rest: result })
    expect(highlightsOf('NO PNR')).toEqual({ tickets: [], rest: 'NO PNR' })
  })
})

it('makes a table only of objects with few keys', () => {
  expect(tableColumns([{ a: 1 }, { b: 2, a: 3 }])).toEqual(['a', 'b'])
  expect(tableColumns([{ a: 1 }, null])).toBeUndefined()
  expect(tableColumns([{}])).toBeUndefined()
  expect(tableColumns(Array.from({ length: 17 }, (_, index) => ({ [index]: 1 })))).toBeUndefined()
})

it('writes nested values into one cell', () => {
  expect(inlineText([{ cabin: 'Y', seats: [1, 2] }, { cabin: 'F', seats: null }])).toBe('cabin: Y · seats: 1, 2\ncabin: F · seats: ')
})
