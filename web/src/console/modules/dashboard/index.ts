import { LayoutDashboard } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/', component: () => import('./DashboardPage.vue'), meta: { title: 'c.dashboard.title', needs: 'getDashboard' } }],
  nav: [{ group: 'overview', path: '/', icon: LayoutDashboard, order: 10 }],
} satisfies ConsoleModule
