import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/setup', component: () => import('./SetupPage.vue'), meta: { title: 'a.setup.title', standalone: true } }],
} satisfies ConsoleModule
