import { ChartColumn } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/reports', component: () => import('./ReportsPage.vue'), meta: { title: 'a.reports.title' } }],
  nav: [{ group: 'finance', path: '/reports', icon: ChartColumn, order: 30 }],
} satisfies ConsoleModule
