import { Network } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/cluster', component: () => import('./ClusterPage.vue'), meta: { title: 'c.cluster.title', needs: 'getCluster' } }],
  nav: [{ group: 'system', path: '/cluster', icon: Network, order: 65, more: 'cluster' }],
} satisfies ConsoleModule
