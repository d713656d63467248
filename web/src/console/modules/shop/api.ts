import { changeIfMatch, get } from '@/api/client'
import type { components } from '@/api/schema'
import type { ShopPage } from '@/features/shop/api'

type Schemas = components['schemas']

export type AppearanceChange = Schemas['ShopAppearanceChange']
export type ColorTokens = Schemas['ShopColorTokens']
export type Palette = Schemas['ShopPalette']

const pagePath = (slug: string): string => `/admin/shop/pages/${encodeURIComponent(slug)}`

export const shopAdminApi = {
  changeAppearance: (etag: string, body: AppearanceChange): Promise<Schemas['ShopAppearance']> => changeIfMatch('PATCH', '/admin/shop/appearance', etag, { body }),
  palette: (color: string | undefined, signal?: AbortSignal): Promise<Palette> => get('/admin/shop/palette', { color }, signal),
  // Without an etag, the page must be new.
  putPage: (slug: string, etag: string | undefined, body: Schemas['NewShopPage']): Promise<ShopPage> => changeIfMatch('PUT', pagePath(slug), etag, { body }),
  deletePage: (slug: string, etag: string): Promise<void> => changeIfMatch('DELETE', pagePath(slug), etag),
}
