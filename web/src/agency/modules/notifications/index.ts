import { Bell } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/notifications', component: () => import('./NotificationsPage.vue'), meta: { title: 'a.notifications.title' } }],
  nav: [{ group: 'system', path: '/notifications', icon: Bell, order: 10 }],
  header: () => import('./NotificationBell.vue'),
} satisfies ConsoleModule
