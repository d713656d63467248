import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/setup', component: () => import('./SetupPage.vue'), meta: { title: 'c.setup.title', standalone: true } }],
  banner: () => import('./SetupBanner.vue'),
} satisfies ConsoleModule
