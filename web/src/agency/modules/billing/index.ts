import { watch } from 'vue'
import { Wallet } from '@lucide/vue'
import type { ConsoleModule } from '@/console/module'
import { useSessionStore } from '@/stores/session'
import { loadLedgerCurrency } from '../../shared/ledgerMoney'

export default {
  routes: [{ path: '/billing', component: () => import('./BillingPage.vue'), meta: { title: 'a.billing.title' } }],
  nav: [{ group: 'finance', path: '/billing', icon: Wallet, order: 10 }],
  start() {
    const session = useSessionStore()
    watch(() => session.signedIn, (signedIn) => signedIn && loadLedgerCurrency(), { immediate: true })
  },
  header: () => import('./BalanceChip.vue'),
} satisfies ConsoleModule
