<script setup lang="ts">
// The counter: sales within the clerk's open shift, or on a reseller's account.
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import { useAdmissionStore } from '@/stores/admission'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { toast } from '../../composables/toast'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import ResellerFunds from '../resellers/ResellerFunds.vue'
import { counterApi, type Shift } from './api'
import CashTransferDialog from './CashTransferDialog.vue'
import CloseShiftDialog from './CloseShiftDialog.vue'
import DroppedKeysDialog from './DroppedKeysDialog.vue'
import FindOrderDialog from './FindOrderDialog.vue'
import KeyHint from './KeyHint.vue'
import { cardsOf } from './offer'
import OpenShiftForm from './OpenShiftForm.vue'
import SaleFlow from './SaleFlow.vue'
import { useOwnShift } from './useOwnShift'
import { useShortcuts } from './useShortcuts'

const { t } = useI18n()
const router = useRouter()
const access = useAccessStore()
const shift = useOwnShift()
const catalog = useResource(counterApi.products)
const canSell = computed(() => access.isReseller || Boolean(shift.data && !shift.data.automatic))
const funds = useTemplateRef('funds')
const sellsCards = computed(() => canSell.value && cardsOf(catalog.data).length > 0 && access.may('createCounterCardOrder'))
const flow = useTemplateRef('flow')
const dialog = ref<'find' | 'close' | 'transfer'>()
// Sends the admission that the clerk got in the shop's waiting room.
useAdmissionStore()

const betweenSales = (action: () => void) => () => (flow.value?.isUnfinished() ? toast(t('c.counter.finishFirst')) : action())
const newSale = betweenSales(() => flow.value?.reset())
const newCardSale = betweenSales(() => flow.value?.reset('card'))
const closeShift = betweenSales(() => (dialog.value = shift.data ? 'close' : undefined))
const find = () => access.may('searchOrders') && (dialog.value = 'find')

function closed({ shift_id }: Shift) {
  flow.value?.reset()
  void router.push(`/shifts/${shift_id}`)
}

useShortcuts({ F2: newSale, F3: find, F9: () => sellsCards.value && newCardSale(), F10: closeShift })
</script>

<template>
  <ConsolePage>
    <template #tags>
      <RouterLink v-if="shift.data" :to="`/shifts/${shift.data.shift_id}`" class="link" data-amount="drawer">
        {{ $t('c.counter.shift.number', { id: shift.data.shift_id }) }}
      </RouterLink>
      <ResellerFunds v-if="access.isReseller" ref="funds" />
    </template>
    <template #actions>
      <UiButton v-if="canSell" aria-keyshortcuts="F2" @click="newSale">{{ $t('c.counter.newSale') }} <KeyHint name="F2" /></UiButton>
      <UiButton v-if="access.may('searchOrders')" aria-keyshortcuts="F3" @click="find">{{ $t('c.counter.find') }} <KeyHint name="F3" /></UiButton>
      <UiButton v-if="sellsCards" aria-keyshortcuts="F9" @click="newCardSale">{{ $t(access.isReseller ? 'c.counter.card.kinds.pass' : 'c.counter.card.sell') }} <KeyHint name="F9" /></UiButton>
      <UiButton v-if="shift.data && access.may('transferCash')" @click="dialog = 'transfer'">{{ $t('c.counter.transfer.title') }}</UiButton>
      <UiButton v-if="shift.data" aria-keyshortcuts="F10" @click="closeShift">{{ $t('c.counter.shift.close') }} <KeyHint name="F10" /></UiButton>
    </template>
    <UiProblem :problem="catalog.problem" :retry="catalog.reload" />
    <AsyncContent v-slot="{ data }" :of="shift">
      <SaleFlow v-if="canSell" ref="flow" :catalog="catalog.data" @reload-catalog="catalog.reload" @settled="funds?.reload()" />
      <OpenShiftForm v-else :takes-over="Boolean(data)" @opened="shift.reload" />
    </AsyncContent>
    <FindOrderDialog v-if="dialog === 'find'" @close="dialog = undefined" />
    <CashTransferDialog v-if="dialog === 'transfer' && shift.data" :shift-id="shift.data.shift_id" @close="dialog = undefined" />
    <CloseShiftDialog v-if="dialog === 'close' && shift.data" :shift="shift.data" @close="dialog = undefined" @closed="closed" />
    <!-- SaleFlow has its own. -->
    <DroppedKeysDialog v-if="!flow" />
  </ConsolePage>
</template>
