import { Hourglass } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/waiting-rooms', component: () => import('./WaitingRoomsPage.vue'), meta: { title: 'c.waitingRooms.title', needs: 'announceSale' } }],
  nav: [{ group: 'operations', path: '/waiting-rooms', icon: Hourglass, order: 30, more: 'waiting_rooms' }],
} satisfies ConsoleModule
