<script setup lang="ts">
// One billing account: what it owes, and its invoices, payments and statements.
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { toast } from '../../composables/toast'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import StatTile from '../../ui/StatTile.vue'
import AccountStatement from '../resellers/AccountStatement.vue'
import AccountDialog from './AccountDialog.vue'
import AccountInvoices from './AccountInvoices.vue'
import AccountPayments from './AccountPayments.vue'
import { billingApi, billingStatement } from './api'
import IssueNotice from './IssueNotice.vue'
import PaymentDialog from './PaymentDialog.vue'

const { number } = defineProps<{ number: string }>()

const { t } = useI18n()
const access = useAccessStore()
const details = useResource((signal) => billingApi.details(number, signal), { watch: () => number })
const account = computed(() => details.data?.account)
const oldestOpen = computed(() => details.data?.invoices.filter(({ open }) => open.amount).at(-1))
const statement = useTemplateRef('statement')
const dialog = ref<'terms' | 'payment'>()

function saved() {
  dialog.value = undefined
  toast(t('c.ui.saved'))
  void details.reload()
  void statement.value?.reload()
}
</script>

<template>
  <ConsolePage :heading="account?.name" :description="account && t('c.billingAccounts.summary', { number, address: account.address })" :back="{ to: '/billing-accounts', text: t('c.billingAccounts.title') }">
    <template v-if="account" #actions>
      <UiButton v-if="access.may('updateBillingAccount')" @click="dialog = 'terms'">{{ t('c.billingAccounts.edit') }}</UiButton>
      <UiButton v-if="access.may('recordBillingPayment')" variant="primary" @click="dialog = 'payment'">{{ t('c.billingAccounts.payment.record') }}</UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="details">
      <div class="space-y-4">
        <UiNotice v-if="!data.account.active" tone="warn">{{ t('c.billingAccounts.suspendedText') }}</UiNotice>
        <IssueNotice v-if="data.account.invoice_due" :account="number" :text="t('c.billingAccounts.issue.due')" @issued="details.reload" />
        <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
          <StatTile :label="t(`c.billingAccounts.${data.account.balance.amount > 0 ? 'credit' : 'owes'}`)" :value="money({ ...data.account.balance, amount: Math.abs(data.account.balance.amount) })" />
          <StatTile :label="t('c.billingAccounts.open')" :value="money(data.account.open)" />
          <StatTile :label="t('c.billingAccounts.overdue')" :value="money(data.account.overdue)" :tone="data.account.overdue.amount ? 'danger' : undefined" />
          <StatTile :label="t('c.billingAccounts.available')" :value="money(data.account.available)">{{ t('c.billingAccounts.limitOf', { amount: money(data.account.credit_limit) }) }}</StatTile>
        </div>
        <AccountInvoices :invoices="data.invoices" />
        <AccountPayments :number="number" :payments="data.payments" @reversed="saved" />
      </div>
    </AsyncContent>
    <AccountStatement v-if="account && access.may('getBillingStatement')" ref="statement" :key="number" :source="billingStatement(number)" :hidden="['commission', 'other']" />
    <AccountDialog v-if="dialog === 'terms'" :account="account" @saved="saved" @close="dialog = undefined" />
    <PaymentDialog v-if="dialog === 'payment' && account" :account="account" :invoice="oldestOpen" @saved="saved" @close="dialog = undefined" />
  </ConsolePage>
</template>
