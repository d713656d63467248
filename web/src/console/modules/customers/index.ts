import { Users } from 'lucide-vue-next'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/customers', component: () => import('./CustomerList.vue'), meta: { title: 'c.customers.title', needs: 'listCustomers' } },
    { path: '/customers/:id', component: () => import('./CustomerPage.vue'), meta: { title: 'c.customers.one', needs: 'getCustomer' } },
  ],
  nav: [{ group: 'sales', path: '/customers', icon: Users, order: 30 }],
} satisfies ConsoleModule
