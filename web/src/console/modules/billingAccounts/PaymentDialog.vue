<script setup lang="ts">
// Records money that a customer has paid into the bank, or got back from it. Render it with v-if.
import { useI18n } from 'vue-i18n'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useSettingsStore } from '@/stores/settings'
import { useForm } from '../../composables/useForm'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { billingApi, type BillingAccount, type MonthlyInvoice } from './api'

// The form starts with what is open of `invoice`.
const { account, invoice } = defineProps<{ account: BillingAccount; invoice?: MonthlyInvoice }>()
const emit = defineEmits<{ close: []; saved: [] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const today = useSettingsStore().settings?.today ?? ''
const form = useForm(
  { date: today, amount: invoice?.open.amount, reference: invoice?.number ?? '', isPaidBack: false },
  {
    validate: ({ date, amount, reference, isPaidBack }) => ({
      date: !date && t('c.ui.required'),
      amount: amount ? isPaidBack && amount > account.balance.amount && t('c.billingAccounts.payment.beyondCredit') : t('c.ui.required'),
      reference: !reference.trim() && t('c.ui.required'),
    }),
    async submit({ date, amount = 0, reference, isPaidBack }) {
      const payment = { date, amount: isPaidBack ? -amount : amount, reference }
      await billingApi.recordPayment(account.number, payment, key.keyFor(payment))
      emit('saved')
    },
  },
)
</script>

<template>
  <FormDialog :heading="t('c.billingAccounts.payment.record')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="$emit('close')">
    <MoneyField v-model="form.values.amount" :label="t('c.billingAccounts.amount')" :error="form.errors.amount" autofocus />
    <FormField v-model="form.values.date" type="date" :label="t('c.billingAccounts.payment.date')" :error="form.errors.date" />
    <FormField v-model="form.values.reference" :label="t('c.billingAccounts.payment.reference')" :hint="t('c.billingAccounts.payment.referenceHint')" :error="form.errors.reference" maxlength="100" autocomplete="off" />
    <CheckField v-if="account.balance.amount > 0" v-model="form.values.isPaidBack" :label="t('c.billingAccounts.payment.paidBack')" />
  </FormDialog>
</template>
