<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { until } from '@vueuse/core'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useForm } from '../../composables/useForm'
import { useResource } from '../../composables/useResource'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { counterApi, type Shift } from './api'
import { tenderName } from './tenders'
import { useLoadWait } from './typeAhead'

const props = defineProps<{ shift: Shift }>()
const emit = defineEmits<{ close: []; closed: [shift: Shift] }>()

const { t } = useI18n()
const { keyFor } = useIdempotencyKey()
const access = useAccessStore()
const isOwn = access.may('closeShift') && props.shift.clerk.username?.toLowerCase() === useSessionStore().username?.toLowerCase()

// The page may have read the shift before its first sale.
const current = useResource(async (signal) => (access.may('getShift') ? counterApi.shift(props.shift.shift_id, signal) : props.shift))
const tenders = computed(() => current.data?.tenders.map(({ tender }) => tender) ?? [])
const counts = reactive(new Map<string, number | undefined>())

const form = useForm(
  { counted: undefined as number | undefined, counts, note: '' },
  {
    validate: ({ counted }) => ({
      counted: counted === undefined && t('c.ui.required'),
      counts: tenders.value.some(({ code }) => counts.get(code) === undefined) && t('c.ui.required'),
    }),
    async submit({ counted = 0, note }) {
      const body = { counted, note, tenders: tenders.value.map(({ code }) => ({ code, amount: counts.get(code) ?? 0 })) }
      emit('closed', await counterApi.closeShift(props.shift.shift_id, isOwn, body, keyFor(body)))
    },
  },
)

async function submit() {
  await until(() => current.pending).toBe(false)
  if (current.data) await form.submit()
}

const afterLoading = useLoadWait(() => current.pending)

// Tab goes to the next field, and Enter to the next empty count.
function focusNext(field: HTMLInputElement, key: string): boolean {
  const fields = [...(field.form?.querySelectorAll('input') ?? [])]
  const next = fields.slice(fields.indexOf(field) + 1).find((each) => key === 'Tab' || (each.matches('[data-count]') && !each.value))
  next?.focus()
  next?.select()
  return next !== undefined
}

// The tenders' fields appear late. Without the wait, a total that is typed ahead would be appended to the cash.
function leaveCount(event: KeyboardEvent): void {
  if (event.isComposing) return
  const field = event.target as HTMLInputElement
  if (current.pending) {
    event.preventDefault()
    afterLoading(() => current.data !== undefined && focusNext(field, event.key))
  } else if (focusNext(field, event.key)) {
    event.preventDefault()
  }
}
</script>

<template>
  <FormDialog :heading="$t('c.counter.shift.close')" :action="$t('c.counter.shift.close')" :pending="form.pending" :problem="form.problem" @submit="submit" @close="$emit('close')">
    <UiNotice v-if="!isOwn" tone="warn">{{ $t('c.counter.shift.closeOther', { clerk: shift.clerk.username ?? '–' }) }}</UiNotice>
    <p>{{ $t('c.counter.shift.countFirst') }}</p>
    <MoneyField v-model="form.values.counted" :label="$t('c.counter.shift.counted')" :hint="$t('c.counter.shift.countedHint')" :error="form.errors.counted" autofocus @keydown.enter.tab.exact="leaveCount" />
    <MoneyField
      v-for="tender in tenders"
      :key="tender.code"
      :model-value="counts.get(tender.code)"
      :label="$t('c.counter.tender.counted', { tender: tenderName(tender) })"
      :hint="$t(tender.code === 'card' ? 'c.counter.tender.cardCountHint' : 'c.counter.tender.countHint')"
      :error="counts.get(tender.code) === undefined ? form.errors.counts : undefined"
      signed
      data-count
      @keydown.enter.tab.exact="leaveCount"
      @update:model-value="counts.set(tender.code, $event)"
    />
    <UiProblem :problem="current.problem" :retry="current.reload" />
    <FormField v-model="form.values.note" :label="$t('c.counter.shift.note')" :error="form.errors.note" maxlength="500" autocomplete="off" />
  </FormDialog>
</template>
