import { Import } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/moving-in', component: () => import('./MovingInPage.vue'), meta: { title: 'c.movingIn.title', needs: 'previewImport' } }],
  nav: [{ group: 'system', path: '/moving-in', icon: Import, order: 6, more: true }],
} satisfies ConsoleModule
