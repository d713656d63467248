import { Rocket } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/go-live', component: () => import('./GoLivePage.vue'), meta: { title: 'c.goLive.title', needs: 'listConnections' } }],
  nav: [{ group: 'system', path: '/go-live', icon: Rocket, order: 5 }],
  banner: () => import('./TestModeBanner.vue'),
} satisfies ConsoleModule
