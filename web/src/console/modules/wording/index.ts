import { Languages } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/wording', component: () => import('./WordingPage.vue'), meta: { title: 'c.wording.title', needs: 'listTexts' } }],
  nav: [{ group: 'system', path: '/wording', icon: Languages, order: 15, more: true }],
} satisfies ConsoleModule
