import { CircleUser } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [
    { path: '/sign-in', name: 'sign-in', component: () => import('./SignInPage.vue'), meta: { title: 'account.signIn', standalone: true } },
    { path: '/register', component: () => import('./RegisterPage.vue'), meta: { title: 'a.profile.apply.title', standalone: true } },
    { path: '/recover', name: 'recover', component: () => import('./RecoverPage.vue'), meta: { title: 'recovery.heading', standalone: true } },
    { path: '/profile', component: () => import('./ProfilePage.vue'), meta: { title: 'a.profile.title' } },
  ],
  nav: [{ group: 'system', path: '/profile', icon: CircleUser, order: 20 }],
  banner: () => import('./MembershipBanner.vue'),
} satisfies ConsoleModule
