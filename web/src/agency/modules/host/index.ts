import { SquareTerminal } from 'lucide-vue-next'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/host', component: () => import('./HostPage.vue'), meta: { title: 'a.host.title' } }],
  nav: [{ group: 'tasks', path: '/host', icon: SquareTerminal, order: 40 }],
} satisfies ConsoleModule
