import { KeyRound, ShieldCheck, UserCog } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/staff', component: () => import('./StaffPage.vue'), meta: { title: 'c.access.staff.title', needs: 'listGrants' } },
    { path: '/staff/roles', component: () => import('./RolesPage.vue'), meta: { title: 'c.access.roles.title', needs: 'listRoles' } },
    { path: '/staff/two-step', component: () => import('./SecondFactorPage.vue'), meta: { title: 'c.access.factor.title', needs: 'requireSecondFactor' } },
    { path: '/staff/api-clients', component: () => import('./ClientsPage.vue'), meta: { title: 'c.access.clients.title', needs: 'listClients' } },
    { path: '/invitation', component: () => import('./InvitationPage.vue'), meta: { title: 'c.access.accept.title', standalone: true } },
  ],
  nav: [
    { group: 'system', path: '/staff', icon: UserCog, order: 20 },
    { group: 'system', path: '/staff/roles', icon: ShieldCheck, order: 21, unless: 'listGrants' },
    { group: 'system', path: '/staff/api-clients', icon: KeyRound, order: 22, unless: 'listGrants' },
  ],
} satisfies ConsoleModule
