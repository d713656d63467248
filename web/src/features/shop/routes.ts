import type { RouteRecordRaw } from 'vue-router'
import { legalSlugs, pathOf } from './pages'

const ShopPageView: RouteRecordRaw['component'] = () => import('./ShopPageView.vue')

export const shopPageRoutes: RouteRecordRaw[] = [
  { path: '/help', component: () => import('./HelpView.vue'), meta: { title: 'help.heading' } },
  { path: '/help/:slug', component: ShopPageView, props: true, meta: { title: 'help.heading' } },
  ...legalSlugs.map((slug) => ({ path: pathOf(slug), component: ShopPageView, props: { slug }, meta: { title: `help.${slug}` } })),
]
