import { ScanLine } from '@lucide/vue'
import type { ConsoleModule } from '../../module'
import { trackLoadedFiles } from './offlinePage'

export default {
  routes: [{ path: '/gate', component: () => import('./GatePage.vue'), meta: { title: 'c.gate.title', needs: 'checkIn', offline: true } }],
  nav: [{ group: 'operations', path: '/gate', icon: ScanLine, order: 20, more: 'gate' }],
  banner: () => import('./UnmergedScans.vue'),
  start: trackLoadedFiles,
} satisfies ConsoleModule
