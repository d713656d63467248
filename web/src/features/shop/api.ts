import { get } from '@/api/client'
import type { Schemas } from '@/api/types'

export type Shop = Schemas['Shop']
export type ShopImage = Schemas['ShopImage']
export type ShopPage = Schemas['ShopPage']
export type ShopPageSummary = Schemas['ShopPageSummary']
export type ShopText = Schemas['ShopText']

export const shopApi = {
  get: (signal?: AbortSignal) => get('/shop', { signal }),
  page: (slug: string, signal?: AbortSignal) => get('/shop/pages/{name}', { path: { name: slug }, signal }),
  terms: (number: number, signal?: AbortSignal) => get('/shop/terms/{number}', { path: { number }, signal }),
}
