import { get } from '@/api/client'
import type { Query } from '@/api/contract'

export const pricingApi = {
  matrix: (draft: string, service: string, query: Query<'/admin/catalog/drafts/{draft}/services/{key}/fares'>, signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/services/{key}/fares', { path: { draft, key: service }, query, signal }),
  test: (draft: string, query: Query<'/admin/catalog/drafts/{draft}/price-test'>, signal?: AbortSignal) =>
    get('/admin/catalog/drafts/{draft}/price-test', { path: { draft }, query, signal }),
}
