import { Wallet } from 'lucide-vue-next'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/billing', component: () => import('./BillingPage.vue'), meta: { title: 'a.billing.title' } }],
  nav: [{ group: 'finance', path: '/billing', icon: Wallet, order: 10 }],
  header: () => import('./BalanceChip.vue'),
} satisfies ConsoleModule
