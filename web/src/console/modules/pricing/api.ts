import { get } from '@/api/client'
import type { FareMatrix, PriceTest } from './types'

const drafts = '/admin/catalog/drafts'

export const pricingApi = {
  matrix: (draft: string, service: string, query: { class?: string; kind?: string }, signal?: AbortSignal) =>
    get<FareMatrix>(`${drafts}/${draft}/services/${encodeURIComponent(service)}/fares`, query, signal),
  test: (draft: string, query: Record<string, string | number | undefined>, signal?: AbortSignal) => get<PriceTest>(`${drafts}/${draft}/price-test`, query, signal),
}
