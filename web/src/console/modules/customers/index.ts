import { Users, Wallet } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/customers', component: () => import('./CustomerList.vue'), meta: { title: 'c.customers.title', needs: 'listCustomers' } },
    { path: '/customers/:id', component: () => import('./CustomerPage.vue'), meta: { title: 'c.customers.one', needs: 'getCustomer' } },
    { path: '/balances', component: () => import('./BalancesPage.vue'), meta: { title: 'c.customers.balance.list', needs: 'setBalance' } },
  ],
  nav: [
    { group: 'sales', path: '/customers', icon: Users, order: 30 },
    { group: 'finance', path: '/balances', icon: Wallet, order: 35, unless: 'listCustomers' },
  ],
} satisfies ConsoleModule
