<script setup lang="ts">
// Gives back fees that an order has kept, as goodwill. Render it with v-if.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Money } from '@/api/types'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { money } from '@/i18n/format'
import UiSelect from '@/ui/UiSelect.vue'
import { toast } from '../../composables/toast'
import { useForm } from '../../composables/useForm'
import FormDialog from '../../ui/FormDialog.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { waiverReasons } from '../orders/waiverReasons'
import { counterApi } from './api'

const { orderId, kept } = defineProps<{ orderId: string; kept: Money }>()
const emit = defineEmits<{ close: []; returned: [] }>()

const { t } = useI18n()
const { keyFor } = useIdempotencyKey()
const reasons = computed(() => [{ value: '', text: '–' }, ...waiverReasons.map((value) => ({ value, text: t(`c.orders.waiver.reasons.${value}`) }))])
const form = useForm<{ amount: number | undefined; reason: string }>(
  { amount: kept.amount, reason: '' },
  {
    validate: ({ amount, reason }) => ({
      amount: amount ? amount > kept.amount && t('c.counter.tender.tooMuch', { amount: money(kept) }) : t('c.ui.required'),
      reason: !reason && t('c.ui.required'),
    }),
    async submit({ amount, reason }) {
      await counterApi.returnFee(orderId, { amount, reason }, keyFor([amount, reason]))
      toast(t('c.counter.goodwill.done'))
      emit('returned')
      emit('close')
    },
  },
)
</script>

<template>
  <FormDialog :heading="$t('c.counter.goodwill.action')" :action="$t('c.counter.goodwill.action')" :pending="form.pending" :problem="form.problem" @submit="form.submit" @close="$emit('close')">
    <p class="text-muted">{{ $t('c.counter.refundWay') }}</p>
    <MoneyField v-model="form.values.amount" :label="$t('c.counter.shift.amount')" :hint="$t('c.counter.goodwill.kept', { amount: money(kept) })" :error="form.errors.amount" autofocus />
    <UiSelect v-model="form.values.reason" :label="$t('c.orders.waiver.reason')" :options="reasons" :error="form.errors.reason" />
  </FormDialog>
</template>
