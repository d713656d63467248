<script setup lang="ts">
// A sale on board, from the shift that it needs to its seats. One whose outcome is unknown must be settled before the next.
import { onBeforeUnmount, watch } from 'vue'
import { usePlaceText } from '@/features/ticket/placeText'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import AsyncContent from '../../ui/AsyncContent.vue'
import OpenShiftForm from '../counter/OpenShiftForm.vue'
import { useOwnShift } from '../counter/useOwnShift'
import type { DriverDeparture } from '../gate/api'
import { confirmVoid } from './confirmVoid'
import SaleForm from './SaleForm.vue'
import { unfinishedSale, useSaleRequest } from './saleRequest'
import SoldTickets from './SoldTickets.vue'

const { run } = defineProps<{ run: DriverDeparture; stopIndex: number; scannedPass?: string }>()
const emit = defineEmits<{ changed: []; close: [] }>()

const placeText = usePlaceText()
const access = useAccessStore()
const shift = useOwnShift()
const { send, retry, finish, result: sold, pending, problem, isResumed, isUncertain } = useSaleRequest(unfinishedSale() ?? run.departure_id)

watch(sold, (order) => {
  emit('changed')
  // A repeat may find that the sale was voided meanwhile.
  if (order?.status !== 'TICKETED') emit('close')
})
watch(problem, (now) => now?.code === 'driver_shift_required' && shift.reload())
onBeforeUnmount(() => sold.value && finish())

async function voidSale() {
  if (!(await confirmVoid(sold.value!.tickets[0]!.departure_id, sold.value!))) return
  emit('changed')
  emit('close')
}
</script>

<template>
  <UiDialog :heading="$t(sold ? 'c.driver.sale.done' : 'c.driver.sale.title')" @close="$emit('close')">
    <div v-if="sold" class="space-y-4">
      <div role="status" class="space-y-1 rounded-[10px] bg-rail-soft p-4 text-center text-rail-deep">
        <p class="text-4xl font-bold" data-amount="total">{{ money(sold.total) }}</p>
        <p class="text-2xl font-semibold">{{ sold.tickets.map((ticket) => placeText(ticket)).join(' · ') }}</p>
        <p class="font-mono text-lg" data-reference>{{ sold.reference }}</p>
      </div>
      <SoldTickets :order-id="sold.order_id" :reference="sold.reference" :ride="sold.tickets[0]" />
      <div class="sticky bottom-0 flex gap-2 bg-card py-2">
        <UiButton v-if="access.may('voidOnBoardSale')" variant="danger" @click="voidSale">{{ $t('c.driver.sale.void') }}</UiButton>
        <UiButton variant="primary" class="min-h-14 grow" @click="$emit('close')">{{ $t('c.driver.sale.finish') }}</UiButton>
      </div>
    </div>
    <div v-else-if="isUncertain || isResumed" class="space-y-4">
      <UiNotice tone="warn">{{ $t('c.driver.sale.uncertain') }}</UiNotice>
      <UiProblem :problem="problem" />
      <UiButton variant="primary" class="min-h-14 w-full" :pending="pending" @click="retry">{{ $t('common.retry') }}</UiButton>
    </div>
    <UiNotice v-else-if="!run.passenger_types.length" tone="warn">{{ $t('c.driver.sale.needsDocuments') }}</UiNotice>
    <AsyncContent v-else v-slot="{ data }" :of="shift">
      <SaleForm v-if="data" :run="run" :stop-index="stopIndex" :scanned-pass="scannedPass" :pending="pending" :refusal="problem" @sell="send" />
      <OpenShiftForm v-else @opened="finish(), shift.reload()" />
    </AsyncContent>
  </UiDialog>
</template>
