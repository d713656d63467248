import { ClipboardCheck } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/driver', component: () => import('./DriverPage.vue'), meta: { title: 'c.driver.title', needs: 'listDriverDepartures', offline: true } }],
  // In the first group, so that the console opens here for a driver.
  nav: [{ group: 'overview', path: '/driver', icon: ClipboardCheck, order: 90, more: true }],
} satisfies ConsoleModule
