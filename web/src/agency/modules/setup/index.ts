import { BadgeInfo } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'
import { useShopStore } from '@/features/shop/store'
import { hasRail } from '../../shared/rail'

export default {
  routes: [
    { path: '/setup', component: () => import('./SetupPage.vue'), meta: { title: 'a.setup.title', standalone: true } },
    { path: '/company', component: () => import('./CompanyPage.vue'), meta: { title: 'a.setup.heading', needs: 'changeShopAppearance' } },
  ],
  nav: [{ group: 'system', path: '/company', icon: BadgeInfo, order: 25, when: () => !hasRail() }],
  start: () => void useShopStore().load(),
} satisfies ConsoleModule
