import { CalendarClock, PhoneOutgoing } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/departures', component: () => import('./DepartureBoard.vue'), meta: { title: 'c.departures.title', needs: 'listDepartures' } },
    { path: '/departures/:id', component: () => import('./DeparturePage.vue'), props: true, meta: { title: 'c.departures.one', needs: 'getDepartureChart' } },
    { path: '/passenger-calls', component: () => import('./PassengerCallsPage.vue'), meta: { title: 'c.departures.calls.title', needs: 'listPassengerCalls' } },
  ],
  nav: [
    { group: 'operations', path: '/departures', icon: CalendarClock, order: 10 },
    { group: 'operations', path: '/passenger-calls', icon: PhoneOutgoing, order: 15, more: true },
  ],
} satisfies ConsoleModule
