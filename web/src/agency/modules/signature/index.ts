import { FileSearch } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/signature', component: () => import('./SignaturePage.vue'), meta: { title: 'a.signature.title' } }],
  nav: [{ group: 'integration', path: '/signature', icon: FileSearch, order: 30 }],
} satisfies ConsoleModule
