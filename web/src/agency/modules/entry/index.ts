import { SquarePen } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/new-task', component: () => import('./NewTaskPage.vue'), meta: { title: 'a.entry.title' } }],
  nav: [{ group: 'tasks', path: '/new-task', icon: SquarePen, order: 10 }],
} satisfies ConsoleModule
