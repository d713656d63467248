import { KeyRound } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/api-keys', component: () => import('./KeysPage.vue'), meta: { title: 'a.keys.title' } }],
  nav: [{ group: 'integration', path: '/api-keys', icon: KeyRound, order: 10 }],
} satisfies ConsoleModule
