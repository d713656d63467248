import { get, post, put } from '@/api/client'
import type { components } from '@/api/schema'
import type { ListPage } from '../../composables/useList'

export type PromoCode = components['schemas']['PromoCode']
export type PromoTerms = components['schemas']['PromoTerms']

const all = '/admin/promo-codes'
const one = (code: string): string => `${all}/${encodeURIComponent(code)}`

export const promoCodeApi = {
  async list(q: string, offset: number, signal: AbortSignal): Promise<ListPage<PromoCode>> {
    const { promo_codes: rows, total } = await get<components['schemas']['PromoCodePage']>(all, { q, offset }, signal)
    return { rows, next: offset + rows.length < total ? offset + rows.length : undefined }
  },
  create: (code: string, terms: PromoTerms): Promise<PromoCode> => post(all, { code, ...terms }),
  edit: (code: string, terms: PromoTerms): Promise<PromoCode> => put(one(code), terms),
  disable: (code: string): Promise<PromoCode> => post(`${one(code)}/disable`, undefined),
  enable: (code: string): Promise<PromoCode> => post(`${one(code)}/enable`, undefined),
}
