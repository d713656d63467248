<script setup lang="ts">
// Records money that a reseller has paid the operator. Render it with v-if.
import { useI18n } from 'vue-i18n'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useForm } from '../../composables/useForm'
import { amountText } from '../../ui/amountText'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { resellerApi, type Reseller } from './api'

const { reseller } = defineProps<{ reseller: Reseller }>()
const emit = defineEmits<{ close: []; saved: [] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const decimals = reseller.credit_limit.exponent ?? 2
const form = useForm<{ amount: number | undefined; remark: string }>(
  { amount: undefined, remark: '' },
  {
    validate: ({ amount, remark }) => ({ amount: !amount && t('c.ui.required'), remark: !remark.trim() && t('c.ui.required') }),
    async submit({ amount = 0, remark }) {
      await resellerApi.recordPayment(reseller.user, amountText(amount, decimals), remark, key.keyFor({ amount, remark }))
      emit('saved')
    },
  },
)
</script>

<template>
  <FormDialog :heading="t('c.resellers.recordPayment')" :action="t('c.ui.save')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="$emit('close')">
    <MoneyField v-model="form.values.amount" :exponent="decimals" :label="t('c.resellers.amount')" :error="form.errors.amount" autofocus />
    <FormField v-model="form.values.remark" :label="t('c.resellers.remark')" :hint="t('c.resellers.remarkHint')" :error="form.errors.remark" maxlength="100" autocomplete="off" />
  </FormDialog>
</template>
