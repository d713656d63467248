import { pricingApi } from '../../pricing/api'
import { keyOf } from '../api'
import type { Edit } from '../types'
import { useWorkingDraft } from '../workingDraft'

type Matrix = Awaited<ReturnType<typeof pricingApi.matrix>>

// The station fares that price a service, turned round, for the trips back that have none.
export function mirroredFares({ class: classCode, fares, prices }: Pick<Matrix, 'class' | 'fares' | 'prices'>): Edit[] {
  const known = new Set(fares.map(({ from, to }) => keyOf(from, to)))
  return prices
    .filter(({ from, to, source }) => source === 'fare' && !known.has(keyOf(to, from)))
    .map(({ from, to, kind, amount }) => ({ collection: 'fares', key: keyOf(to, from, classCode, ...(kind ? [kind] : [])), value: { amount } }))
}

export async function returnFares(serviceKey: string, kind: string | null | undefined): Promise<Edit[]> {
  const matrix = (query: { class?: string; kind?: string }) => useWorkingDraft().read((id) => pricingApi.matrix(id, serviceKey, query))
  const edits: Edit[] = []
  for (const each of (await matrix({})).classes) {
    const general = await matrix({ class: each })
    const ofKind = kind ? (await matrix({ class: each, kind })).fares : []
    edits.push(...mirroredFares({ ...general, fares: [...general.fares, ...ofKind] }))
  }
  return edits
}
