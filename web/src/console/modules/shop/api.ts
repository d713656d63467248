import { get, patch, put, remove } from '@/api/client'
import type { Schemas } from '@/api/types'

export type AppearanceChange = Schemas['ShopAppearanceChange']
export type ColorTokens = Schemas['ShopColorTokens']
export type Palette = Schemas['ShopPalette']

export const shopAdminApi = {
  changeAppearance: (etag: string, body: AppearanceChange) => patch('/admin/shop/appearance', { ifMatch: etag, body }),
  palette: (color: string | undefined, signal?: AbortSignal) => get('/admin/shop/palette', { query: { color }, signal }),
  // Without an etag, the page must be new.
  putPage: (slug: string, etag: string | undefined, body: Schemas['NewShopPage']) => put('/admin/shop/pages/{name}', { path: { name: slug }, ifMatch: etag, body }),
  deletePage: (slug: string, etag: string) => remove('/admin/shop/pages/{name}', { path: { name: slug }, ifMatch: etag }),
}
