import { ShieldCheck } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/roles', component: () => import('./RolesPage.vue'), meta: { title: 'a.roles.title', needs: 'putRole' } }],
  nav: [{ group: 'organisation', path: '/roles', icon: ShieldCheck, order: 50 }],
} satisfies ConsoleModule
