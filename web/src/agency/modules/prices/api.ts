import { get, post, put, remove } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']
export type PriceRule = Schemas['AgencyPrice']
export type PriceFields = Schemas['AgencyPriceWish']

const prices = '/admin/agency/prices'

export const listPrices = async (signal?: AbortSignal): Promise<PriceRule[]> => (await get<Schemas['AgencyPrices']>(prices, undefined, signal)).prices
export const savePrice = (id: string | undefined, fields: PriceFields): Promise<PriceRule> => (id ? put(`${prices}/${id}`, fields) : post(prices, fields))
export const deletePrice = (id: string): Promise<undefined> => remove(`${prices}/${id}`)
