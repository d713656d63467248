import { LayoutDashboard } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/', component: () => import('./DashboardPage.vue'), meta: { title: 'a.dashboard.title' } }],
  nav: [{ group: 'overview', path: '/', icon: LayoutDashboard, order: 10 }],
} satisfies ConsoleModule
