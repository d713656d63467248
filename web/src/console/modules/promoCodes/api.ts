import { get, post, put } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { ListPage } from '../../composables/useList'

export type PromoCode = Schemas['PromoCode']
export type PromoTerms = Schemas['PromoTerms']

export const promoCodeApi = {
  async list(q: string, offset: number, signal: AbortSignal): Promise<ListPage<PromoCode>> {
    const { promo_codes: rows, total } = await get('/admin/promo-codes', { query: { q, offset }, signal })
    return { rows, next: offset + rows.length < total ? offset + rows.length : undefined }
  },
  create: (code: string, terms: PromoTerms) => post('/admin/promo-codes', { body: { code, ...terms } }),
  edit: (code: string, terms: PromoTerms) => put('/admin/promo-codes/{id}', { path: { id: code }, body: terms }),
  disable: (code: string) => post('/admin/promo-codes/{id}/disable', { path: { id: code } }),
  enable: (code: string) => post('/admin/promo-codes/{id}/enable', { path: { id: code } }),
}
