<script setup lang="ts">
// A cash shift: its totals, its movements and its report.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { Printer } from '@lucide/vue'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import PageSection from '../../ui/PageSection.vue'
import StatTile from '../../ui/StatTile.vue'
import { counterApi, type CashMovement, type Shift } from './api'
import CashTransferDialog from './CashTransferDialog.vue'
import CloseShiftDialog from './CloseShiftDialog.vue'
import CountCorrections from './CountCorrections.vue'
import DroppedKeysDialog from './DroppedKeysDialog.vue'
import KeyHint from './KeyHint.vue'
import PaperSelect from './PaperSelect.vue'
import ShiftStatus from './ShiftStatus.vue'
import TenderCorrections from './TenderCorrections.vue'
import { tenderName } from './tenders'
import { useOwnShift } from './useOwnShift'
import { usePrinter } from './usePrinter'
import { useShortcuts } from './useShortcuts'

const props = defineProps<{ id: string }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const own = useOwnShift()
const shift = useResource((signal) => counterApi.shift(props.id, signal))
const movements = useList({
  async load({ cursor }, signal) {
    const page = await counterApi.movements(props.id, cursor, signal)
    return { rows: page.movements, next: page.next_cursor }
  },
})
const report = usePrinter(() => `shift-${props.id}`, (query) => counterApi.shiftPdf(props.id, query))
const isClosing = ref(false)
const canClose = computed(() => shift.data?.status === 'open' && (access.may('closeAnyShift') || (access.may('closeShift') && own.data?.shift_id === props.id)))
const isTransferring = ref(false)
const canTransfer = computed(() => shift.data?.status === 'open' && access.may('transferCash') && own.data?.shift_id === props.id)
const canPrint = computed(() => shift.data !== undefined && access.may('printShiftReport'))

const columns = computed((): Column<CashMovement>[] => [
  { id: 'at', header: t('c.counter.shift.time'), text: (row) => format.dateTime(row.at), secondary: true },
  { id: 'kind', header: t('c.counter.shift.kind'), text: (row) => `${t(`c.counter.kinds.${row.kind}`)} · ${tenderName(row.tender)}` },
  { id: 'reference', header: t('c.counter.order') },
  { id: 'amount', header: t('c.counter.shift.amount'), text: (row) => row.amount && money(row.amount), numeric: true },
])
const tenderColumns = computed((): Column<Shift['tenders'][number]>[] => [
  { id: 'tender', header: t('c.counter.tender.label'), text: (row) => tenderName(row.tender) },
  ...(['taken', 'paid_out', 'expected', 'counted', 'difference'] as const).map((id) => ({
    id,
    header: t(`c.counter.tender.columns.${id}`),
    text: (row: Shift['tenders'][number]) => row[id] && money(row[id]),
    numeric: true,
    secondary: id !== 'expected' && id !== 'counted',
  })),
])
const details = (s: Shift) => [
  { label: t('c.counter.shift.clerk'), value: s.clerk.username ?? '–' },
  { label: t('c.counter.shift.opened'), value: format.dateTime(s.opened_at) },
  { label: t('c.counter.shift.closed'), value: s.closed_at && format.dateTime(s.closed_at) },
  { label: t('c.counter.shift.closedBy'), value: s.closed_by?.username },
  { label: t('c.counter.shift.counted'), value: s.counted && money(s.counted) },
  { label: t('c.counter.void.count'), value: String(s.voids) },
  { label: t('c.counter.shift.note'), value: s.note },
]

function closed() {
  isClosing.value = false
  void shift.reload()
  void movements.reload()
}

useShortcuts({ F8: () => canPrint.value && report.print(), F10: () => (isClosing.value = canClose.value) })
</script>

<template>
  <ConsolePage :heading="$t('c.counter.shift.number', { id })" :back="{ to: '/shifts', text: $t('c.counter.shift.title') }">
    <template #tags>
      <ShiftStatus v-if="shift.data" :shift="shift.data" />
    </template>
    <template #actions>
      <template v-if="canPrint">
        <UiButton aria-keyshortcuts="F8" :aria-busy="report.pending.value" @click="report.print()">
          <Printer class="size-4" aria-hidden="true" />{{ $t('c.counter.shift.print') }} <KeyHint name="F8" />
        </UiButton>
        <PaperSelect />
      </template>
      <UiButton v-if="canTransfer" @click="isTransferring = true">{{ $t('c.counter.transfer.title') }}</UiButton>
      <UiButton v-if="canClose" variant="primary" aria-keyshortcuts="F10" @click="isClosing = true">{{ $t('c.counter.shift.close') }} <KeyHint name="F10" /></UiButton>
    </template>
    <UiProblem :problem="report.problem.value" />
    <AsyncContent v-slot="{ data }" :of="shift">
      <UiNotice v-if="!data.up_to_date" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
      <UiNotice v-if="data.automatic" tone="warn">{{ $t('c.counter.shift.automatic') }}</UiNotice>
      <UiNotice v-if="!data.expected">{{ $t('c.counter.shift.totalsLater') }}</UiNotice>
      <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
        <StatTile :label="$t('c.counter.shift.float')" :value="money(data.opening_float)" />
        <StatTile v-if="data.taken" :label="$t('c.counter.shift.taken')" :value="money(data.taken)" />
        <StatTile v-if="data.paid_out" :label="$t('c.counter.shift.paid_out')" :value="money(data.paid_out)" />
        <StatTile v-if="data.expected" :label="$t('c.counter.shift.expected')" :value="money(data.expected)" data-amount="expected" />
      </div>
      <PageSection v-if="data.transfers.length" :heading="$t('c.counter.transfer.title')">
        <p v-for="({ at, amount }, index) in data.transfers" :key="index" class="flex justify-between gap-4 py-0.5">
          <span>{{ $t(amount.amount > 0 ? 'c.counter.transfer.in' : 'c.counter.transfer.out') }} <span class="text-sm text-muted">{{ format.dateTime(at) }}</span></span>
          <span class="font-medium">{{ money(amount) }}</span>
        </p>
      </PageSection>
      <PageSection v-if="data.expected && data.tenders.length" :heading="$t('c.counter.tender.others')" flush>
        <DataTable :label="$t('c.counter.tender.others')" :rows="data.tenders" :columns="tenderColumns" :row-key="(row) => row.tender.code" />
      </PageSection>
      <div class="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_24rem]">
        <PageSection :heading="$t('c.counter.shift.movements')" flush>
          <DataTable :label="$t('c.counter.shift.movements')" :list="movements" :columns="columns" :row-key="(row) => row.movement_id" :empty-heading="$t('c.counter.shift.noMovements')">
            <template #reference="{ row }">
              <RouterLink v-if="row.order_id && access.may('getAnyBooking')" :to="`/orders/${row.order_id}`" class="link font-mono">{{ row.booking_reference }}</RouterLink>
              <span v-else class="font-mono">{{ row.booking_reference }}</span>
            </template>
          </DataTable>
        </PageSection>
        <PageSection :heading="$t('c.counter.shift.details')"><DetailList :items="details(data)" /></PageSection>
      </div>
      <CountCorrections v-if="data.counted && data.expected && access.may('listCountCorrections')" :shift-id="id" :expected="data.expected" />
      <TenderCorrections v-if="access.may('listTenderCorrections')" :shift-id="id" />
      <CashTransferDialog v-if="isTransferring" :shift-id="id" @recorded="shift.reload" @close="isTransferring = false" />
      <CloseShiftDialog v-if="isClosing" :shift="data" @close="isClosing = false" @closed="closed" />
      <DroppedKeysDialog />
    </AsyncContent>
  </ConsolePage>
</template>
