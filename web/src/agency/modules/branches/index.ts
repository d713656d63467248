import { Network } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/branches', component: () => import('./BranchesPage.vue'), meta: { title: 'a.branches.title', needs: 'nameBranch' } }],
  nav: [{ group: 'organisation', path: '/branches', icon: Network, order: 45 }],
} satisfies ConsoleModule
