import { describe, expect, it } from 'vitest'
import type { Block } from '../types'
import { areLettersValid, placesByClass, placesOf, placeText, repeatedLabels } from './layout'
import { addColumn, asListed, removeColumn, setRowCount, tidied, toggleAisle } from './layoutEdits'

const labels = (block: Block) => placesOf(block).map(({ label }) => label)

describe('the places of a block', () => {
  it('are those of the built-in coaches', () => {
    const hardSeats: Block = { class: 'hard_seat', letters: 'ABC-DF', rows: 24, missing: ['1A', '24F'], labels: 'number' }
    expect(labels(hardSeats).at(-1)).toBe('118')
    expect(placesOf(hardSeats).slice(0, 5).map(placeText)).toEqual(['1 1 middle 1', '1 2 aisle 2', '1 3 aisle 3', '1 4 window 4', '2 0 window 5'])
    expect(labels({ class: 'hard_sleeper', berths: 'LMU', compartments: 11 }).slice(-4)).toEqual(['21U', '22L', '22M', '22U'])
    expect(labels({ class: 'soft_sleeper', berths: 'LU', compartments: 9, numbering: 'berth' }).slice(-2)).toEqual(['35L', '36U'])
  })

  it('stay the same in a free layout', () => {
    const block: Block = { class: 'first', letters: 'AC-F', first_row: 9, rows: 2, missing: ['10C'] }
    expect(placesOf(asListed(block))).toEqual(placesOf(block))
  })

  it('are counted by class, and must not repeat', () => {
    const blocks: Block[] = [{ class: 'first', letters: 'A-B', rows: 2 }, { class: 'seat', letters: 'AB-CD', first_row: 2, rows: 3 }]
    expect([...placesByClass(blocks)]).toEqual([['first', 4], ['seat', 12]])
    expect(repeatedLabels(blocks)).toEqual(['2A', '2B'])
  })
})

describe('editing a block', () => {
  it('refuses letters that the server would', () => {
    expect(['AB-CD', 'A', 'A-B-C'].every(areLettersValid)).toBe(true)
    expect(['', '-AB', 'AB-', 'ABA', 'A1', 'ABCDEFGHIJKLM'].some(areLettersValid)).toBe(false)
  })

  it('moves aisles and columns without leaving an aisle at the wall', () => {
    const block: Block = { class: 'seat', letters: 'AB-CD', rows: 2, missing: ['1D', '2A'] }
    toggleAisle(block, 'B')
    toggleAisle(block, 'C')
    expect(block.letters).toBe('ABC-D')
    removeColumn(block)
    expect(tidied(block)).toEqual({ class: 'seat', letters: 'ABC', rows: 2, missing: ['2A'] })
    addColumn(block)
    expect(block.letters).toBe('ABCD')
  })

  it('keeps the following rows attached, with their missing seats', () => {
    const front: Block = { class: 'seat', letters: 'AB-CD', rows: 10 }
    const back: Block = { class: 'seat', letters: 'ABCDE', first_row: 11, rows: 1, missing: ['11C'] }
    const upperDeck: Block = { class: 'seat', letters: 'AB-CD', first_row: 30, rows: 5 }
    setRowCount([front, back, upperDeck], front, 12)
    expect([back.first_row, back.missing, upperDeck.first_row]).toEqual([13, ['13C'], 30])
  })
})
