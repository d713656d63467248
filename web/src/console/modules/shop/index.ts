import { FileText, Palette, Search } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/shop/appearance', component: () => import('./AppearancePage.vue'), meta: { title: 'c.shop.appearance.title', needs: 'changeShopAppearance' } },
    { path: '/shop/pages', component: () => import('./PageListPage.vue'), meta: { title: 'c.shop.pages.title', needs: 'putShopPage' } },
    { path: '/shop/search-box', component: () => import('./SearchBoxPage.vue'), meta: { title: 'c.shop.searchBox.title', needs: 'changeShopAppearance' } },
    // No slug has an underscore.
    { path: '/shop/pages/_new', component: () => import('./PageEditorPage.vue'), meta: { title: 'c.shop.pages.add', needs: 'putShopPage' } },
    { path: '/shop/pages/:slug', component: () => import('./PageEditorPage.vue'), props: true, meta: { title: 'c.shop.pages.edit', needs: 'putShopPage' } },
  ],
  nav: [
    { group: 'system', path: '/shop/appearance', icon: Palette, order: 12, more: true },
    { group: 'system', path: '/shop/pages', icon: FileText, order: 14, more: true },
    { group: 'system', path: '/shop/search-box', icon: Search, order: 14.5, more: true },
  ],
} satisfies ConsoleModule
