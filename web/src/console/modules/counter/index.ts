import { Banknote, Store } from '@lucide/vue'
import type { ConsoleModule } from '../../module'
import { forgetRequestsOnSignOut } from './storedRequests'

export default {
  routes: [
    { path: '/counter', component: () => import('./CounterPage.vue'), meta: { title: 'c.counter.title', needs: 'createCounterOrder' } },
    { path: '/counter/orders/:id', component: () => import('./CounterOrderPage.vue'), props: true, meta: { title: 'c.counter.order', needs: 'getAnyBooking' } },
    { path: '/shifts', component: () => import('./ShiftsPage.vue'), meta: { title: 'c.counter.shift.title', needs: 'listOwnShifts' } },
    { path: '/shifts/:id', component: () => import('./ShiftPage.vue'), props: true, meta: { title: 'c.counter.shift.title', needs: 'getShift' } },
  ],
  nav: [
    { group: 'sales', path: '/counter', icon: Store, order: 10 },
    { group: 'sales', path: '/shifts', icon: Banknote, order: 40 },
  ],
  start: forgetRequestsOnSignOut,
} satisfies ConsoleModule
