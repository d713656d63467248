<script setup lang="ts">
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useForm } from '../../composables/useForm'
import { useResource } from '../../composables/useResource'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import { counterApi } from '../counter/api'
import { financeApi, type Payout } from './api'

const { payout } = defineProps<{ payout: Payout }>()
const emit = defineEmits<{ done: []; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
// A payout has only its order's id. Reading a booking is audited, so the list does not do it for every row.
const booking = useResource(async (signal) => (access.may('getAnyBooking') ? counterApi.booking(payout.order_id, signal) : undefined))
const form = useForm({ reference: '', checked: false }, {
  validate: ({ reference }) => ({ reference: !reference.trim() && t('c.ui.required') }),
  async submit({ reference, checked }) {
    await financeApi.settlePayout(payout.payout_id, reference.trim(), checked)
    emit('done')
  },
})
const isUnknown = ref(payout.provider_state === 'unknown')
watch(() => form.problem?.code, (code) => (isUnknown.value ||= code === 'refund_outcome_unknown'))
</script>

<template>
  <FormDialog
    :heading="t('c.finance.payouts.settle')"
    :action="t('c.ui.confirm')"
    :disabled="isUnknown && !form.values.checked"
    :pending="form.pending"
    :problem="form.problem"
    @submit="form.submit()"
    @close="emit('close')"
  >
    <p class="font-medium wrap-anywhere">{{ booking.data ? t('c.orders.heading', { reference: booking.data.reference }) : `${t('c.finance.order')} ${payout.order_id}` }}</p>
    <p>{{ t('c.finance.payouts.settleText', { amount: money(payout.total) }) }}</p>
    <FormField v-model="form.values.reference" :label="t('c.finance.payouts.reference')" :error="form.errors.reference" maxlength="64" autocomplete="off" autofocus />
    <CheckField v-if="isUnknown" v-model="form.values.checked" :label="t('c.finance.payouts.checked')" :hint="t('c.finance.payouts.checkedHint')" />
  </FormDialog>
</template>
