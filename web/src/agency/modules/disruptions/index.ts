import { TriangleAlert } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'
import { hasRail } from '../../shared/rail'

export default {
  routes: [{ path: '/disruptions', component: () => import('./DisruptionsPage.vue'), meta: { title: 'a.disruptions.title' } }],
  nav: [{ group: 'tasks', path: '/disruptions', icon: TriangleAlert, order: 25, when: hasRail }],
} satisfies ConsoleModule
