import { Settings } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/settings', component: () => import('./SettingsPage.vue'), meta: { title: 'a.settings.title', needs: 'listAgencySettings' } }],
  nav: [{ group: 'system', path: '/settings', icon: Settings, order: 30 }],
} satisfies ConsoleModule
