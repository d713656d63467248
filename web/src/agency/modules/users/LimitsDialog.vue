<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import { inLedgerCurrency } from '../../shared/ledgerMoney'
import { typedAmount } from '../billing/amounts'
import { changeMember, type Member } from './api'

const { member } = defineProps<{ member: Member }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const initial = { credit: String(Number(member.credit)), low_balance: String(Number(member.low_balance)), share: String(member.share) }
const amountError = (typed: string): string | false => typedAmount(typed) === undefined && t('c.ui.invalidAmount', { example: '500' })
const isShare = (share: number): boolean => Number.isInteger(share) && share >= 1 && share <= 100

const form = useForm(initial, {
  validate: (values) => ({
    credit: amountError(values.credit),
    low_balance: amountError(values.low_balance),
    share: !isShare(Number(values.share.normalize('NFKC'))) && t('a.users.shareHint'),
  }),
  async submit({ credit, low_balance, share }) {
    // An untouched threshold goes on following the setting.
    const threshold = low_balance === initial.low_balance ? {} : { low_balance: typedAmount(low_balance) }
    await changeMember(member.user, { credit: typedAmount(credit), share: Number(share.normalize('NFKC')), ...threshold })
    emit('done')
  },
})
</script>

<template>
  <FormDialog :heading="t('a.users.limits')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit()" @close="emit('close')">
    <FormField v-model="form.values.credit" :label="t('a.users.credit')" :hint="t('a.users.creditHint', inLedgerCurrency())" :error="form.errors.credit" inputmode="decimal" autofocus />
    <FormField v-model="form.values.low_balance" :label="t('a.users.lowBalance')" :hint="t('a.users.lowBalanceHint', inLedgerCurrency())" :error="form.errors.low_balance" inputmode="decimal" />
    <FormField v-model="form.values.share" :label="t('a.users.share')" :hint="t('a.users.shareHint')" :error="form.errors.share" inputmode="numeric" />
  </FormDialog>
</template>
