import type { Block } from '../types'
import { acrossMax, kindOf, lettersOf, placesOf, placeText, rowsOf, type BlockKind } from './layout'

// The changes that the seat-map editor makes to blocks.

export function setSeat(block: Block, label: string, exists: boolean) {
  const others = (block.missing ?? []).filter((each) => each !== label)
  block.missing = exists ? others : [...others, label]
}

export function toggleAisle(block: Block, afterLetter: string) {
  const letters = block.letters ?? ''
  const withAisle = new RegExp(`${afterLetter}-+`)
  block.letters = withAisle.test(letters) ? letters.replace(withAisle, afterLetter) : letters.replace(afterLetter, `${afterLetter}-`)
}

export function addColumn(block: Block) {
  const used = lettersOf(block)
  const alphabet = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZ']
  const unused = alphabet.filter((letter) => !used.includes(letter))
  if (used.length < acrossMax) block.letters = `${block.letters ?? ''}${unused.find((letter) => letter > (used.at(-1) ?? '')) ?? unused[0]}`
}

export function removeColumn(block: Block) {
  if (lettersOf(block).length > 1) block.letters = block.letters?.replace(/-*[A-Z]-*$/, '')
}

// Missing seats stay where they are in the drawing.
export function moveFirstRow(block: Block, first: number) {
  const by = first - (block.first_row ?? 1)
  if (by === 0) return
  block.missing = block.missing?.map((label) => label.replace(/^\d+/, (row) => String(Number(row) + by)))
  block.first_row = first
}

// The blocks of seats that followed on without a gap keep doing so.
export function setRowCount(blocks: Block[], block: Block, rows: number) {
  const by = rows - (block.rows ?? 0)
  let next = (block.first_row ?? 1) + (block.rows ?? 0)
  block.rows = rows
  for (const later of blocks.slice(blocks.indexOf(block) + 1)) {
    const first = later.first_row ?? 1
    if (kindOf(later) !== 'rows' || first !== next) break
    next = first + (later.rows ?? 0)
    moveFirstRow(later, first + by)
  }
}

export function newBlock(blocks: Block[], kind: Exclude<BlockKind, 'listed'>, placeClass: string): Block {
  if (kind === 'berths') return { class: placeClass, berths: 'LU', sides: 2, compartments: 8 }
  const lastRow = Math.max(0, ...blocks.flatMap(placesOf).map(({ row }) => row))
  return { class: placeClass, letters: blocks.at(-1)?.letters ?? 'AB-CD', first_row: lastRow + 1, rows: blocks.length ? 2 : 10 }
}

export const asListed = (block: Block): Block => ({ class: block.class, seats: placesOf(block).map(placeText) })

// Without the missing seats that are no longer in the grid, which the server would refuse.
export function tidied(block: Block): Block {
  if (kindOf(block) !== 'rows') return block
  const grid = new Set(rowsOf(block).flatMap((row) => lettersOf(block).map((letter) => `${row}${letter}`)))
  const missing = block.missing?.filter((label) => grid.has(label))
  return { ...block, missing: missing?.length ? missing : undefined }
}
