import { ListChecks } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/guide', component: () => import('./GuidePage.vue'), meta: { title: 'a.guide.title', needs: 'putOffice' } }],
  nav: [{ group: 'overview', path: '/guide', icon: ListChecks, order: 20 }],
  banner: () => import('./GuideBanner.vue'),
} satisfies ConsoleModule
