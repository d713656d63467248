import { CalendarClock } from 'lucide-vue-next'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/departures', component: () => import('./DepartureBoard.vue'), meta: { title: 'c.departures.title', needs: 'listDepartures' } },
    { path: '/departures/:id', component: () => import('./DeparturePage.vue'), props: true, meta: { title: 'c.departures.one', needs: 'getDepartureChart' } },
  ],
  nav: [{ group: 'operations', path: '/departures', icon: CalendarClock, order: 10 }],
} satisfies ConsoleModule
