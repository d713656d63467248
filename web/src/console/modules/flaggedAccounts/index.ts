import { ShieldAlert } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/flagged-accounts', component: () => import('./FlaggedAccountsPage.vue'), meta: { title: 'c.flaggedAccounts.title', needs: 'listWatched' } }],
  nav: [{ group: 'system', path: '/flagged-accounts', icon: ShieldAlert, order: 40, more: true }],
} satisfies ConsoleModule
