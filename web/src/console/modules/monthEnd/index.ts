import { CalendarCheck } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/month-end', component: () => import('./MonthsPage.vue'), meta: { title: 'c.monthEnd.title', needs: 'listAccountingMonths' } },
    { path: '/month-end/chart', component: () => import('./ChartPage.vue'), meta: { title: 'c.monthEnd.chart.title', needs: 'getChartOfAccounts' } },
    { path: '/month-end/:month', component: () => import('./MonthPage.vue'), props: true, meta: { title: 'c.monthEnd.title', needs: 'getAccountingMonth' } },
  ],
  nav: [{ group: 'finance', path: '/month-end', icon: CalendarCheck, order: 15 }],
} satisfies ConsoleModule
