import { ReceiptText } from '@lucide/vue'
import type { ConsoleModule } from '../../module'

export default {
  routes: [{ path: '/invoices', component: () => import('./InvoicesPage.vue'), meta: { title: 'c.invoices.title', needs: 'listIssuedInvoices' } }],
  nav: [{ group: 'finance', path: '/invoices', icon: ReceiptText, order: 25, more: true }],
} satisfies ConsoleModule
