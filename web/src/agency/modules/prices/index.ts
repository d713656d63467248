import { Tags } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/prices', component: () => import('./PricesPage.vue'), meta: { title: 'a.prices.title', needs: 'listPrices' } }],
  nav: [{ group: 'finance', path: '/prices', icon: Tags, order: 20 }],
} satisfies ConsoleModule
