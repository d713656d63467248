import { get } from '@/api/client'
import type { components } from '@/api/schema'

type Schemas = components['schemas']

export type Shop = Schemas['Shop']
export type ShopImage = Schemas['ShopImage']
export type ShopPage = Schemas['ShopPage']
export type ShopPageSummary = Schemas['ShopPageSummary']
export type ShopText = Schemas['ShopText']

export const shopApi = {
  get: (signal?: AbortSignal): Promise<Shop> => get('/shop', undefined, signal),
  page: (slug: string, signal?: AbortSignal): Promise<ShopPage> => get(`/shop/pages/${encodeURIComponent(slug)}`, undefined, signal),
}
