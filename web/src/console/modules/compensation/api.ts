import { get, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { ListPage } from '../../composables/useList'

export type Claim = Schemas['Compensation']
export type Scheme = Schemas['CompensationScheme']
export type Cause = Schemas['DelayCause']

export const causes = ['technical', 'staffing', 'traffic', 'weather', 'third_party', 'other'] as const satisfies Cause[]
export const pages = ['/compensation', '/compensation/scheme']

export const compensationApi = {
  async claims(cursor: string, signal: AbortSignal): Promise<ListPage<Claim>> {
    const { claims: rows, next } = await get('/admin/compensation/claims', { query: { cursor }, signal })
    return { rows, next }
  },
  settings: (signal: AbortSignal) => get('/admin/compensation/scheme', { signal }),
  save: (body: Scheme) => put('/admin/compensation/scheme', { body }),
  cause: (id: string, signal: AbortSignal) => get('/admin/departures/{id}/cause', { path: { id }, signal }),
  setCause: (id: string, cause?: Cause) => put('/admin/departures/{id}/cause', { path: { id }, body: { cause } }),
}
