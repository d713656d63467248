import { Webhook } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/callbacks', component: () => import('./CallbacksPage.vue'), meta: { title: 'a.callbacks.title' } }],
  nav: [{ group: 'integration', path: '/callbacks', icon: Webhook, order: 20 }],
} satisfies ConsoleModule
