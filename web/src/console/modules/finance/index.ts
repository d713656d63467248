import { BookOpen, PlugZap, Undo2 } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/accounting', component: () => import('./AccountingPage.vue'), meta: { title: 'c.finance.accounting.title', needs: 'getClosedDays' } },
    { path: '/payouts', component: () => import('./PayoutsPage.vue'), meta: { title: 'c.finance.payouts.title', needs: 'listPayouts' } },
    { path: '/payouts/disputes', component: () => import('./DisputesPage.vue'), meta: { title: 'c.finance.disputes.title', needs: 'listPayouts' } },
    {
      path: '/payouts/failed-payments',
      component: () => import('./FailedPaymentsPage.vue'),
      meta: { title: 'c.finance.failed.title', needs: 'listFailedPayments' },
    },
    {
      path: '/payouts/provider-errors',
      component: () => import('./ProviderErrorsPage.vue'),
      meta: { title: 'c.finance.providers.title', needs: 'listServiceFailures' },
    },
  ],
  nav: [
    { group: 'finance', path: '/accounting', icon: BookOpen, order: 20, more: true },
    { group: 'finance', path: '/payouts', icon: Undo2, order: 30, more: true },
    { group: 'finance', path: '/payouts/failed-payments', icon: Undo2, order: 31, unless: 'listPayouts' },
    { group: 'system', path: '/payouts/provider-errors', icon: PlugZap, order: 65, unless: 'listPayouts' },
  ],
} satisfies ConsoleModule
