import { get, post, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type PriceRule = Schemas['AgencyPrice']
export type PriceFields = Schemas['AgencyPriceWish']

export const listPrices = async (signal?: AbortSignal): Promise<PriceRule[]> => (await get('/admin/agency/prices', { signal })).prices
export const savePrice = (id: string | undefined, fields: PriceFields): Promise<PriceRule> =>
  (id ? put('/admin/agency/prices/{id}', { path: { id }, body: fields }) : post('/admin/agency/prices', { body: fields }))
export const deletePrice = (id: string) => remove('/admin/agency/prices/{id}', { path: { id } })
