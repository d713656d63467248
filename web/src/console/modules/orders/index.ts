import { ReceiptText } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/orders', component: () => import('./OrderListPage.vue'), meta: { title: 'c.orders.title', needs: 'listAnyOrders' } },
    { path: '/orders/:id', component: () => import('./OrderPage.vue'), props: true, meta: { title: 'c.orders.order', needs: 'getAnyBooking' } },
  ],
  nav: [{ group: 'sales', path: '/orders', icon: ReceiptText, order: 20 }],
  header: () => import('./GlobalSearch.vue'),
} satisfies ConsoleModule
