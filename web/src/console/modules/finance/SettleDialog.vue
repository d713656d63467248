<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { financeApi, type Payout } from './api'

const { payout } = defineProps<{ payout: Payout }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const form = useForm({ reference: '' }, {
  validate: ({ reference }) => ({ reference: !reference.trim() && t('c.ui.required') }),
  async submit({ reference }) {
    await financeApi.settlePayout(payout.payout_id, reference.trim())
    emit('done')
  },
})
</script>

<template>
  <FormDialog
    :heading="t('c.finance.payouts.settle')"
    :action="t('c.ui.confirm')"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <p>{{ t('c.finance.payouts.settleText', { amount: money(payout.total) }) }}</p>
    <FormField v-model="form.values.reference" :label="t('c.finance.payouts.reference')" :error="form.errors.reference" maxlength="64" autocomplete="off" autofocus />
  </FormDialog>
</template>
