import { parseAmount } from '@/console/ui/amountText'
import { keyOf } from '../../catalog/api'
import type { Edit } from '../../catalog/types'
import type { FareMatrix } from '../types'

const amountMax = 1_000_000_000

export const pairKey = (from: string, to: string) => keyOf(from, to)
export const byPair = <Item extends { from: string; to: string }>(items: Item[]) => new Map(items.map((item) => [pairKey(item.from, item.to), item]))

export interface TypedFare {
  from: string
  to: string
  text: string
}

// The amount in a cell: null if it is empty, which removes the fare, and undefined if it is no price.
export function typedAmount(text: string, exponent: number): number | null | undefined {
  if (/^[\s\-–—]*$/.test(text)) return null
  const amount = parseAmount(text, exponent)
  return amount !== undefined && amount >= 1 && amount <= amountMax ? amount : undefined
}

// The way back may call across the road.
function returnPairs({ stations }: FareMatrix, from: string, to: string): [string, string][] {
  const codesOf = (code: string): string[] => stations.find((station) => station.code === code)?.return_codes ?? [code]
  return codesOf(to).flatMap((origin) => codesOf(from).map((destination): [string, string] => [origin, destination]))
}

// Whether setting both directions at once would overwrite no return fare that differs on purpose.
export function isSymmetric(matrix: FareMatrix): boolean {
  const all = byPair(matrix.fares)
  return matrix.fares.every(({ from, to, amount }) => returnPairs(matrix, from, to).every((back) => (all.get(pairKey(...back))?.amount ?? amount) === amount))
}

// The edits for the cells whose text is a price or empty. A fare that stays as it is gets none.
export function matrixEdits(matrix: FareMatrix, typed: TypedFare[], options: { kind: string; exponent: number; withReturn: boolean }): Edit[] {
  const stored = byPair(matrix.fares)
  return typed.flatMap(({ from, to, text }) => {
    const amount = typedAmount(text, options.exponent)
    const pairs: [string, string][] = options.withReturn ? [[from, to], ...returnPairs(matrix, from, to)] : [[from, to]]
    return pairs.flatMap(([origin, destination]): Edit[] => {
      const old = stored.get(pairKey(origin, destination))
      if (amount === undefined || amount === (old?.amount ?? null)) return []
      return [{ collection: 'fares', key: keyOf(origin, destination, matrix.class, options.kind), value: amount === null ? null : { amount }, etag: old?.etag }]
    })
  })
}
