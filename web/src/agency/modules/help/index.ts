import { CircleQuestionMark } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'

export default {
  routes: [{ path: '/help', component: () => import('./HelpPage.vue'), meta: { title: 'a.help.title' } }],
  nav: [{ group: 'system', path: '/help', icon: CircleQuestionMark, order: 40 }],
} satisfies ConsoleModule
