import { Handshake, ReceiptText } from '@lucide/vue'
import { useAccessStore } from '@/stores/access'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/resellers', component: () => import('./ResellersPage.vue'), meta: { title: 'c.resellers.title', needs: 'listResellers' } },
    { path: '/resellers/:name', component: () => import('./ResellerPage.vue'), props: true, meta: { title: 'c.resellers.title', needs: 'getResellerStatement' } },
    { path: '/reseller', component: () => import('./OwnAccountPage.vue'), meta: { title: 'c.resellers.own', needs: 'getOwnReseller' } },
  ],
  nav: [
    { group: 'sales', path: '/resellers', icon: Handshake, order: 80, more: true },
    { group: 'sales', path: '/reseller', icon: ReceiptText, order: 15, when: () => useAccessStore().isReseller },
  ],
} satisfies ConsoleModule
