import { School } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/billing-accounts', component: () => import('./AccountsPage.vue'), meta: { title: 'c.billingAccounts.title', needs: 'listBillingAccounts' } },
    { path: '/billing-accounts/:number', component: () => import('./AccountPage.vue'), props: true, meta: { title: 'c.billingAccounts.title', needs: 'getBillingAccount' } },
  ],
  nav: [{ group: 'finance', path: '/billing-accounts', icon: School, order: 26, more: true }],
} satisfies ConsoleModule
