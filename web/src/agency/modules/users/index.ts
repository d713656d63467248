import { Users } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/users', component: () => import('./UsersPage.vue'), meta: { title: 'a.users.title', needs: 'listMembers' } },
    { path: '/users/:name', component: () => import('./UserPage.vue'), props: true, meta: { title: 'a.ui.user', needs: 'getMember' } },
  ],
  nav: [{ group: 'organisation', path: '/users', icon: Users, order: 40 }],
} satisfies ConsoleModule
