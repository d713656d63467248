import { TicketPercent } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/promo-codes', component: () => import('./PromoCodesPage.vue'), meta: { title: 'c.promoCodes.title', needs: 'listPromoCodes' } }],
  nav: [{ group: 'pricing', path: '/promo-codes', icon: TicketPercent, order: 60, more: 'promo_codes' }],
} satisfies ConsoleModule
