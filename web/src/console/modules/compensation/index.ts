import { ClockAlert } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/compensation', component: () => import('./ClaimsPage.vue'), meta: { title: 'c.compensation.title', needs: 'listCompensationClaims' } },
    { path: '/compensation/scheme', component: () => import('./SchemePage.vue'), meta: { title: 'c.compensation.scheme', needs: 'getCompensationScheme' } },
  ],
  nav: [{ group: 'finance', path: '/compensation', icon: ClockAlert, order: 30, more: true }],
} satisfies ConsoleModule
