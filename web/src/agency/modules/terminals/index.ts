import { Monitor } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/terminals', component: () => import('./TerminalsPage.vue'), meta: { title: 'a.terminals.title' } },
    { path: '/terminals/:id', component: () => import('./TerminalPage.vue'), meta: { title: 'a.ui.terminal', needs: 'getTerminal' } },
  ],
  nav: [{ group: 'organisation', path: '/terminals', icon: Monitor, order: 10 }],
} satisfies ConsoleModule
