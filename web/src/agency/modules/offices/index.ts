import { Building2 } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/offices', component: () => import('./OfficesPage.vue'), meta: { title: 'a.offices.title' } },
    { path: '/offices/:id', component: () => import('./OfficePage.vue'), meta: { title: 'a.ui.office' } },
  ],
  nav: [{ group: 'organisation', path: '/offices', icon: Building2, order: 30 }],
} satisfies ConsoleModule
