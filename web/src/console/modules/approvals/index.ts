import { Stamp } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/approvals', component: () => import('./ApprovalsPage.vue'), meta: { title: 'c.approvals.title', needs: 'listApprovals' } },
    { path: '/approvals/limits', component: () => import('./LimitsPage.vue'), meta: { title: 'c.approvals.limits.title', needs: 'listRoleLimits' } },
  ],
  nav: [{ group: 'finance', path: '/approvals', icon: Stamp, order: 35, more: true }],
  banner: () => import('./ApprovalsBanner.vue'),
} satisfies ConsoleModule
