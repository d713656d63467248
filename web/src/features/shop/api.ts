import { get } from '@/api/client'
import type { Schemas } from '@/api/types'
import type { Language } from '@/i18n/languages'

export type Shop = Schemas['Shop']
export type ShopImage = Schemas['ShopImage']
export type ShopPage = Schemas['ShopPage']
export type ShopPageSummary = Schemas['ShopPageSummary']
export type ShopText = Schemas['ShopText']

export const shopApi = {
  get: (signal?: AbortSignal) => get('/shop', { signal }),
  page: (slug: string, signal?: AbortSignal, lang?: Language) => get('/shop/pages/{name}', { path: { name: slug }, query: { lang }, signal }),
  terms: (number: number, signal?: AbortSignal) => get('/shop/terms/{number}', { path: { number }, signal }),
}
