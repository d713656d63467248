<script setup lang="ts">
// Cancels or shortens a departure, or swaps its coaches, once the user has seen whom that affects.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useResource } from '@/console/composables/useResource'
import CheckField from '@/console/ui/CheckField.vue'
import FormDialog from '@/console/ui/FormDialog.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { type Change, type ChangeKind, type Chart, departuresApi } from './api'
import ReplacementPicker from './ReplacementPicker.vue'
import StopRangeSelect from './StopRangeSelect.vue'
import { rangeCodes, servedRange } from './stops'
import UnreachableBookings from './UnreachableBookings.vue'

const { kind, chart } = defineProps<{ kind: ChangeKind; chart: Chart }>()
const emit = defineEmits<{ changed: []; close: [] }>()

const { t } = useI18n()
const id = chart.departure.departure_id
const served = servedRange(chart.stops)
const range = ref(served)
const formation = ref('')
const replacements = ref<string[]>([])
const keepsTickets = ref(true)

const formations = useResource(async () => (kind === 'restock' ? (await departuresApi.formations()).filter(({ name }) => name !== chart.formation) : []))
const formationOptions = computed(() => (formations.data ?? []).map((each) => ({ value: each.name, text: t('c.departures.change.formationOption', each) })))
watch(formationOptions, ([first]) => (formation.value ||= first?.value ?? ''))

// Undefined while nothing would change.
const change = computed((): Change | undefined => {
  if (kind === 'restock') return formation.value ? { formation: formation.value } : undefined
  if (kind === 'cancel') return {}
  return range.value.from === served.from && range.value.to === served.to ? undefined : rangeCodes(chart.stops, range.value)
})
const impact = useResource(async (signal) => (change.value ? departuresApi.impact(id, change.value, signal) : null), { watch: () => JSON.stringify(change.value) })
const counts = computed(() => (impact.pending || impact.problem ? undefined : impact.data))
// A train must be cancelled even when the counts cannot be had, as while the reporting store is rebuilt.
const isReady = computed(() => change.value !== undefined && !impact.pending)

const { run: confirm, pending, problem } = useAsyncAction(async () => {
  if (!change.value || !isReady.value) return
  await departuresApi.change(id, kind, change.value, { move_to: replacements.value, keep_tickets: keepsTickets.value })
  toast(t(`c.departures.change.${kind}.done`))
  emit('changed')
  emit('close')
})
</script>

<template>
  <FormDialog
    :heading="`${$t(`c.departures.change.${kind}.title`)} · ${serviceTitle(chart.departure)}`"
    :action="$t(`c.departures.change.${kind}.confirm`)"
    :disabled="!isReady"
    :pending="pending"
    :problem="problem"
    danger
    @submit="confirm()"
    @close="$emit('close')"
  >
    <p>{{ $t(`c.departures.change.${kind}.text`) }}</p>
    <StopRangeSelect v-if="kind === 'shorten'" v-model="range" :stops="chart.stops" :from-label="$t('c.departures.change.origin')" :to-label="$t('c.departures.change.terminus')" />
    <UiSelect v-if="formationOptions.length" v-model="formation" :label="$t('c.departures.change.formation')" :options="formationOptions" />
    <ReplacementPicker v-model="replacements" :departure="chart.departure" />
    <CheckField v-model="keepsTickets" :label="$t('c.departures.change.keep')" :hint="$t('c.departures.change.keepHint')" />
    <UiProblem v-if="formations.problem" :problem="formations.problem" :retry="formations.reload" />
    <UiProblem v-else-if="impact.problem" :problem="impact.problem" :retry="impact.reload" />
    <UiNotice v-else-if="counts" :tone="counts.passengers || counts.without_extra_seat ? 'warn' : 'info'">
      <p class="font-semibold">{{ $t(`c.departures.change.${kind !== 'restock' ? 'affected' : counts.passengers ? 'reseated' : 'seatsKept'}`, counts) }}</p>
      <p v-if="kind === 'restock' && counts.without_place">{{ $t('c.departures.change.withoutPlace', { count: counts.without_place }) }}</p>
      <p v-if="counts.without_extra_seat" class="font-semibold">{{ $t('c.departures.change.withoutExtraSeat', { count: counts.without_extra_seat }) }}</p>
      <p v-if="counts.waiting_orders">{{ $t('c.departures.change.waiting', { count: counts.waiting_orders }) }}</p>
    </UiNotice>
    <UiNotice v-else-if="impact.pending || formations.pending" data-state="loading">{{ $t('common.loading') }}</UiNotice>
    <UiNotice v-else>{{ $t(kind === 'restock' ? 'c.departures.change.noFormation' : 'c.departures.change.choose') }}</UiNotice>
    <UnreachableBookings :departure-ids="[chart.departure.departure_id]" />
  </FormDialog>
</template>
