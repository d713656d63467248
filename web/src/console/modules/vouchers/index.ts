import { Gift } from 'lucide-vue-next'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/vouchers', component: () => import('./VouchersPage.vue'), meta: { title: 'c.vouchers.title', needs: 'getAnyOrderVoucher' } }],
  nav: [{ group: 'sales', path: '/vouchers', icon: Gift, order: 45, more: 'vouchers' }],
} satisfies ConsoleModule
