<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiNotice from '@/ui/UiNotice.vue'
import { useForm } from '../../composables/useForm'
import { useResource } from '../../composables/useResource'
import DetailList from '../../ui/DetailList.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { counterApi, type Shift } from './api'
import CashDifference from './CashDifference.vue'

const props = defineProps<{ shift: Shift }>()
const emit = defineEmits<{ close: []; closed: [shift: Shift] }>()

const { t } = useI18n()
const { keyFor } = useIdempotencyKey()
const isOwn = useAccessStore().may('closeShift') && props.shift.clerk.username?.toLowerCase() === useSessionStore().username?.toLowerCase()
// The page's totals may be older than the last sale.
const latest = useResource((signal) => counterApi.shift(props.shift.shift_id, signal))
const now = computed(() => latest.data ?? props.shift)

const form = useForm<{ counted: number | undefined; note: string }>(
  { counted: undefined, note: '' },
  {
    validate: ({ counted }) => ({ counted: counted === undefined && t('c.ui.required') }),
    submit: async ({ counted = 0, note }) => emit('closed', await counterApi.closeShift(props.shift.shift_id, isOwn, { counted, note }, keyFor([counted, note]))),
  },
)
const items = computed(() => (['opening_float', 'taken', 'paid_out', 'expected'] as const).map((name) => ({ label: t(`c.counter.shift.${name === 'opening_float' ? 'float' : name}`), value: money(now.value[name]) })))
</script>

<template>
  <FormDialog :heading="$t('c.counter.shift.close')" :action="$t('c.counter.shift.close')" :pending="form.pending" :problem="form.problem ?? latest.problem" @submit="form.submit" @close="$emit('close')">
    <UiNotice v-if="!isOwn" tone="warn">{{ $t('c.counter.shift.closeOther', { clerk: shift.clerk.username ?? '–' }) }}</UiNotice>
    <UiNotice v-if="!now.up_to_date" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
    <DetailList :items="items" class="[&_dd]:text-end" />
    <MoneyField v-model="form.values.counted" :label="$t('c.counter.shift.counted')" :hint="$t('c.counter.shift.countedHint')" :error="form.errors.counted" autofocus />
    <p class="flex min-h-7 items-center justify-between" aria-live="polite">
      <span class="text-muted">{{ $t('c.counter.shift.difference') }}</span>
      <CashDifference v-if="form.values.counted !== undefined" :difference="{ ...now.expected, amount: form.values.counted - now.expected.amount }" />
    </p>
    <FormField v-model="form.values.note" :label="$t('c.counter.shift.note')" :error="form.errors.note" maxlength="500" autocomplete="off" />
  </FormDialog>
</template>
