import { Mail, ScrollText, Timer } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/emails', component: () => import('./EmailsPage.vue'), meta: { title: 'c.system.emails.title', needs: 'listLetters' } },
    { path: '/jobs', component: () => import('./JobsPage.vue'), meta: { title: 'c.system.jobs.title', needs: 'listJobs' } },
    { path: '/audit-log', component: () => import('./AuditLogPage.vue'), meta: { title: 'c.system.audit.title', needs: 'getLogbook' } },
  ],
  nav: [
    { group: 'system', path: '/emails', icon: Mail, order: 50, more: true },
    { group: 'system', path: '/jobs', icon: Timer, order: 60, more: true },
    { group: 'system', path: '/audit-log', icon: ScrollText, order: 70, more: true },
  ],
} satisfies ConsoleModule
