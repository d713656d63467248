import { BookText, Gift } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [
    { path: '/vouchers', component: () => import('./VouchersPage.vue'), meta: { title: 'c.vouchers.title', needs: 'getAnyOrderVoucher' } },
    { path: '/voucher-register', component: () => import('./RegisterPage.vue'), meta: { title: 'c.vouchers.register.title', needs: 'searchRegister' } },
  ],
  nav: [
    { group: 'sales', path: '/vouchers', icon: Gift, order: 45, more: 'vouchers' },
    { group: 'sales', path: '/voucher-register', icon: BookText, order: 46, more: 'vouchers' },
  ],
} satisfies ConsoleModule
