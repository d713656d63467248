import type { Seat } from '@/api/types'
import type { Block } from '../types'

// The places of a coach type's blocks. It follows src/catalog/timetable/coach_drawing.cc, so that the
// editor can draw while the user types; the server checks the blocks again when they are saved.

export type Place = Omit<Seat, 'status'>
export type BlockKind = 'rows' | 'berths' | 'listed'

export const rowsMax = 200
export const acrossMax = 12
export const placesMax = 400

const levels: Record<string, Place['position']> = { L: 'lower_berth', M: 'middle_berth', U: 'upper_berth' }
const upTo = (count: number | undefined) => Array.from({ length: Math.min(count ?? 0, rowsMax) }, (_, index) => index)

export const kindOf = (block: Block): BlockKind => (block.berths !== undefined ? 'berths' : block.seats && block.letters === undefined ? 'listed' : 'rows')
export const lettersOf = (block: Block) => [...(block.letters ?? '').replace(/[^A-Z]/g, '')]
export const rowsOf = (block: Block) => upTo(block.rows).map((index) => (block.first_row ?? 1) + index)

export function areLettersValid(letters: string): boolean {
  const seats = letters.replaceAll('-', '')
  return /^[A-Z]+(-+[A-Z]+)*$/.test(letters) && seats.length <= acrossMax && new Set(seats).size === seats.length
}

function seatRows(block: Block): Place[] {
  const across = block.letters ?? ''
  const positionOf = (letter: string): Place['position'] => {
    const at = across.indexOf(letter)
    if (at === 0 || at === across.length - 1) return 'window'
    return across[at - 1] === '-' || across[at + 1] === '-' ? 'aisle' : 'middle'
  }
  const places = rowsOf(block)
    .flatMap((row) => lettersOf(block).map((letter, column) => ({ row, column, position: positionOf(letter), label: `${row}${letter}` })))
    .filter(({ label }) => !block.missing?.includes(label))
  return block.labels === 'number' ? places.map((place, index) => ({ ...place, label: String(index + 1) })) : places
}

function berthBays(block: Block): Place[] {
  const stack = [...(block.berths ?? '')]
  const sides = block.sides ?? 2
  return upTo(block.compartments).flatMap((compartment) =>
    upTo(sides).flatMap((side) =>
      stack.map((level, height) => {
        const stacksBefore = compartment * sides + side
        const number = block.numbering === 'berth' ? stacksBefore * stack.length + height + 1 : stacksBefore + 1
        return { row: compartment + 1, column: side * stack.length + height, position: levels[level] ?? 'other', label: `${number}${level}` }
      }),
    ),
  )
}

function listedPlace(text: string): Place {
  const [row, column, position, label = ''] = text.trim().split(/ +/)
  return { row: Number(row), column: Number(column), position: position as Place['position'], label }
}

export const placeText = ({ row, column, position, label }: Place) => `${row} ${column} ${position} ${label}`

export function placesOf(block: Block): Place[] {
  const kind = kindOf(block)
  return kind === 'rows' ? seatRows(block) : kind === 'berths' ? berthBays(block) : (block.seats ?? []).map(listedPlace)
}

// In the order in which the classes first appear.
export function placesByClass(blocks: Block[]): Map<string, number> {
  const counts = new Map<string, number>()
  for (const block of blocks) counts.set(block.class, (counts.get(block.class) ?? 0) + placesOf(block).length)
  return counts
}

export function repeatedLabels(blocks: Block[]): string[] {
  const labels = blocks.flatMap(placesOf).map(({ label }) => label)
  return [...new Set(labels.filter((label, index) => labels.indexOf(label) !== index))]
}
