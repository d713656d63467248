<script setup lang="ts">
// The buttons at the top of a departure's page, and the dialogs that only they open.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { confirmAction } from '@/console/composables/confirm'
import { toast } from '@/console/composables/toast'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import type { Announcement } from './AnnounceDialog.vue'
import { type ChangeKind, type Chart, departuresApi } from './api'
import BreakdownDialog from './BreakdownDialog.vue'
import ChangeDialog from './ChangeDialog.vue'
import ManifestDialog from './ManifestDialog.vue'
import MessageDialog from './MessageDialog.vue'
import RescheduleDialog, { type Reschedule } from './RescheduleDialog.vue'

const { chart } = defineProps<{ chart: Chart }>()
const emit = defineEmits<{ announce: [what: Announcement]; changed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const changing = ref<ChangeKind>()
const breakdown = ref<'all' | 'unseated'>()
const isPrinting = ref(false)
const isWriting = ref(false)
const rescheduling = ref<Reschedule>()
const may = (operation: string) => chart.operable && access.may(operation)
const hasWaiting = computed(() => chart.tickets.some(({ kept }) => kept) && access.may('reportBreakdown'))

async function switchSales(how: 'close' | 'open') {
  const action = t(`c.departures.sales.${how}`)
  const run = () => departuresApi.switchSales(chart.departure.departure_id, how)
  if (!(await confirmAction({ heading: `${action} · ${serviceTitle(chart.departure)}`, text: t(`c.departures.sales.${how}Text`), action, run }))) return
  toast(t(how === 'close' ? 'c.departures.sales.closed' : 'c.departures.sales.opened'))
  emit('changed')
}

const actions = computed(() => {
  const sales = chart.departure.sales_closed ? 'open' : 'close'
  const reschedule = (what: Reschedule) => ({ text: t(`c.departures.reschedule.${what}.title`), run: () => (rescheduling.value = what) })
  const change = (kind: ChangeKind) => may(`${kind}Run`) && { text: t(`c.departures.change.${kind}.title`), danger: kind === 'cancel', run: () => (changing.value = kind) }
  return [
    access.may('previewDepartureMessage') && access.may('sendDepartureMessage') && { text: t('c.departures.message.title'), run: () => (isWriting.value = true) },
    may('setPlatform') && { text: t('c.departures.announce.platform'), run: () => emit('announce', { what: 'platform' }) },
    may(`${sales}RunSales`) && { text: t(`c.departures.sales.${sales}`), run: () => switchSales(sales) },
    sales === 'close' && Boolean(chart.departure.skipped_stops) && may('openRunSales') && { text: t('c.departures.sales.serveAll'), run: () => switchSales('open') },
    access.may('copyRun') && reschedule('copy'),
    chart.departure.phase === 'scheduled' && may('shiftRun') && reschedule('shift'),
    chart.departure.phase !== 'under_way' && may('reportBreakdown') && { text: t('c.departures.breakdown.title'), run: () => (breakdown.value = 'all') },
    chart.departure.phase === 'scheduled' && change('restock'),
    chart.stops.filter(({ served }) => served).length > 2 && change('shorten'),
    // On its way, it matters where it is.
    chart.departure.phase !== 'under_way' && change('cancel'),
  ]
})
</script>

<template>
  <LinkButton v-if="may('checkIn')" :to="{ path: '/gate', query: { departure: chart.departure.departure_id } }">{{ $t('c.departures.gate') }}</LinkButton>
  <UiButton v-if="access.may('getManifest')" @click="isPrinting = true">{{ $t('c.departures.manifest.title') }}</UiButton>
  <ActionMenu :label="$t('c.departures.more')" :actions="actions" />
  <UiButton v-if="hasWaiting" @click="breakdown = 'unseated'">{{ $t('c.departures.breakdown.findSeats') }}</UiButton>
  <UiButton v-if="chart.departure.phase === 'under_way' && may('reportBreakdown')" @click="breakdown = 'all'">{{ $t('c.departures.breakdown.title') }}</UiButton>
  <UiButton v-if="may('delayRun')" variant="primary" @click="$emit('announce', { what: 'delay' })">{{ $t('c.departures.announce.delay') }}</UiButton>
  <ChangeDialog v-if="changing" :kind="changing" :chart="chart" @changed="$emit('changed')" @close="changing = undefined" />
  <BreakdownDialog v-if="breakdown" :chart="chart" :only-unseated="breakdown === 'unseated'" @changed="$emit('changed')" @close="breakdown = undefined" />
  <RescheduleDialog v-if="rescheduling" :what="rescheduling" :chart="chart" @changed="$emit('changed')" @close="rescheduling = undefined" />
  <MessageDialog v-if="isWriting" :departure-id="chart.departure.departure_id" @close="isWriting = false" />
  <ManifestDialog v-if="isPrinting" :departure="chart.departure" @close="isPrinting = false" />
</template>
