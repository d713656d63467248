<script setup lang="ts">
// One departure, stop by stop.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { Clock, ScanLine, Ticket } from '@lucide/vue'
import { delayText } from '@/features/journey/delayText'
import { minutesBetween } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import ConsolePage from '../../ui/ConsolePage.vue'
import LoadingRows from '../../ui/LoadingRows.vue'
import StatusTag from '../../ui/StatusTag.vue'
import MergePanel from '../gate/MergePanel.vue'
import { useOfflineStore } from '../gate/offlineStore'
import ScanConflicts from '../gate/ScanConflicts.vue'
import { useGateText } from '../gate/useGateText'
import DelayDialog from './DelayDialog.vue'
import DisplacedPassengers from './DisplacedPassengers.vue'
import RecentSales from './RecentSales.vue'
import RefundsDue from './RefundsDue.vue'
import SaleDialog from './SaleDialog.vue'
import { unfinishedSale } from './saleRequest'
import ScanDialog from './ScanDialog.vue'
import ShiftPanel from './ShiftPanel.vue'
import StopPassengers from './StopPassengers.vue'
import { useRun } from './useRun'

const { id } = defineProps<{ id: string }>()

const { t } = useI18n()
const router = useRouter()
const text = useGateText()
const access = useAccessStore()
const offline = useOfflineStore()
const { list, passengers, download } = useRun(id)
const run = computed(() => list.value?.run)
const dialog = ref<'scan' | 'sale' | 'delay' | undefined>(unfinishedSale() ? 'sale' : undefined)
watch(() => offline.isOnline, (isOnline) => isOnline && unfinishedSale() && (dialog.value ??= 'sale'))

const scannedPass = ref<string>()
watch(dialog, (now) => now !== 'sale' && (scannedPass.value = undefined))

// A departure gets another id when its times are shifted.
watch(() => download.problem?.code, (code) => {
  if (code !== 'unknown_departure') return
  toast(t('c.driver.retimed'))
  void router.replace('/driver')
})

// It starts at the stop that is nearest in time, and then moves only by hand: the vehicle may be late.
const stopIndex = ref(-1)
const stop = computed(() => run.value?.stops[stopIndex.value])
watch(
  run,
  (loaded) => {
    if (!loaded || stop.value?.served) return
    const distances = loaded.stops.map(({ served, expected_at }) => (served ? Math.abs(Date.parse(expected_at) - offline.now()) : Infinity))
    stopIndex.value = distances.indexOf(Math.min(...distances))
  },
  { immediate: true },
)
const unserved = computed(() => run.value?.stops.filter(({ served }) => !served).map(({ station }) => placeName(station)).join(', '))
const stranded = computed(() => run.value?.displaced?.filter(({ checked_in }) => checked_in).map(({ name, reference }) => name || reference).join(', '))
const lateMinutes = computed(() => (stop.value ? minutesBetween(stop.value.scheduled_at, stop.value.expected_at) : 0))
</script>

<template>
  <ConsolePage
    :heading="list && `${list.departure.service} · ${text.time(list.departure.departsAt)}`"
    :description="list && text.route(list.departure)"
    :back="{ to: '/driver', text: $t('c.driver.title') }"
  >
    <template #tags><StatusTag v-if="lateMinutes && stop?.served" tone="warn">{{ delayText(lateMinutes) }}</StatusTag></template>
    <UiNotice v-if="list && !offline.isOnline" tone="warn">{{ $t('c.driver.offline', { time: text.time(list.downloadedAt) }) }}</UiNotice>
    <UiProblem v-else :problem="download.problem" :retry="download.reload" />
    <ScanConflicts :conflicts-text="$t('c.driver.conflictsText')" />
    <template v-if="run && stop?.served">
      <UiNotice v-if="unserved" tone="warn">{{ $t('c.driver.unserved', { stops: unserved }) }}</UiNotice>
      <UiNotice v-if="stranded" tone="danger">{{ $t('c.driver.displaced.onBoard', { names: stranded }) }}</UiNotice>
      <div class="flex gap-2 *:min-h-14 *:flex-1 *:px-2">
        <UiButton v-if="access.may('scanOnBoard')" variant="primary" @click="dialog = 'scan'"><ScanLine class="size-5" aria-hidden="true" />{{ $t('c.driver.scan') }}</UiButton>
        <UiButton v-if="access.may('sellOnBoard')" :disabled="!offline.isOnline" @click="dialog = 'sale'"><Ticket class="size-5" aria-hidden="true" />{{ $t('c.driver.sell') }}</UiButton>
        <UiButton v-if="access.may('reportOwnDelay')" :disabled="!offline.isOnline" @click="dialog = 'delay'"><Clock class="size-5" aria-hidden="true" />{{ $t('c.driver.delay') }}</UiButton>
      </div>
      <StopPassengers v-model="stopIndex" :stops="run.stops" :passengers="passengers" />
      <RecentSales v-if="run.voidable_sales.length && offline.isOnline && access.may('voidOnBoardSale')" :run="run" @voided="download.reload" />
      <ScanDialog v-if="dialog === 'scan'" :run="run" :passengers="passengers" :stop-index="stopIndex" @pass="(scannedPass = $event), (dialog = 'sale')" @close="dialog = undefined" />
      <SaleDialog v-if="dialog === 'sale'" :run="run" :stop-index="stopIndex" :scanned-pass="scannedPass" @changed="download.reload" @close="dialog = undefined" />
      <DelayDialog v-if="dialog === 'delay'" :id="id" :station="stop.station" :announced="Math.max(lateMinutes, 0)" @changed="download.reload" @close="dialog = undefined" />
    </template>
    <template v-else-if="run">
      <UiNotice tone="danger">{{ $t('c.driver.cancelled') }}</UiNotice>
      <ShiftPanel v-if="offline.isOnline" />
    </template>
    <LoadingRows v-else-if="!download.problem" />
    <RefundsDue :id="id" :refunds="run?.refunds_due" :disabled="!offline.isOnline || !access.may('payOutOnBoard')" @paid="download.reload" />
    <DisplacedPassengers :passengers="run?.displaced" />
    <MergePanel />
  </ConsolePage>
</template>
