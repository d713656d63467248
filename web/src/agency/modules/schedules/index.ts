import { CalendarClock } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/schedules', component: () => import('./SchedulesPage.vue'), meta: { title: 'a.schedules.title' } }],
  nav: [{ group: 'tasks', path: '/schedules', icon: CalendarClock, order: 30 }],
} satisfies ConsoleModule
