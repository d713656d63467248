import { ScrollText } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/logs', component: () => import('./LogsPage.vue'), meta: { title: 'a.logs.title' } }],
  nav: [{ group: 'integration', path: '/logs', icon: ScrollText, order: 40 }],
} satisfies ConsoleModule
