import { ChartColumn } from '@lucide/vue'
import type { ConsoleModule } from '../../module'
import { reportKinds, reportNames } from './reportKinds'

export default {
  routes: [
    { path: '/reports', redirect: '/reports/sales', meta: { title: 'c.reports.title', needs: 'getSalesReport' } },
    ...reportNames.map((name) => ({
      path: `/reports/${name}`,
      component: () => import('./ReportPage.vue'),
      props: { name },
      meta: { title: `c.reports.names.${name}`, needs: reportKinds[name].permission },
    })),
    { path: '/reports/schedules', component: () => import('./SchedulesPage.vue'), meta: { title: 'c.reports.schedules.title', needs: 'listReportSchedules' } },
  ],
  nav: [
    { group: 'finance', path: '/reports', icon: ChartColumn, order: 10 },
    { group: 'operations', path: '/reports/segment-load', icon: ChartColumn, order: 40, unless: 'getSalesReport' },
  ],
} satisfies ConsoleModule
