import { Shuffle } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/allocation', component: () => import('./AllocationPage.vue'), meta: { title: 'a.allocation.title', needs: 'listAgencySettings' } }],
  nav: [{ group: 'organisation', path: '/allocation', icon: Shuffle, order: 20 }],
} satisfies ConsoleModule
