import { Settings } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/settings', component: () => import('./SettingsPage.vue'), meta: { title: 'c.settings.title', needs: 'getOperatorSettings' } },
    { path: '/settings/history', component: () => import('./SettingsHistoryPage.vue'), meta: { title: 'c.settings.history', needs: 'getSettingsHistory' } },
  ],
  nav: [{ group: 'system', path: '/settings', icon: Settings, order: 10 }],
} satisfies ConsoleModule
