<script setup lang="ts">
// An order at the counter: pay, refund, change and print, by keyboard.
import { computed, ref, shallowRef, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import type { Money, Order } from '@/api/types'
import { isUnused } from '@/features/ticket/isUnused'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { counterApi } from './api'
import ChangeDialog from './ChangeDialog.vue'
import FindOrderDialog from './FindOrderDialog.vue'
import KeyHint from './KeyHint.vue'
import OrderCash from './OrderCash.vue'
import PrintButtons from './PrintButtons.vue'
import RefundDialog from './RefundDialog.vue'
import { findRequest } from './storedRequests'
import TenderForm from './TenderForm.vue'
import TicketLines from './TicketLines.vue'
import { useOwnShift } from './useOwnShift'
import { useShortcuts } from './useShortcuts'

const props = defineProps<{ id: string }>()

const router = useRouter()
const access = useAccessStore()
const shift = useOwnShift()
const order = useResource((signal) => counterApi.order(props.id, signal))
const cash = useTemplateRef('cash')
// A refund or change that a reload interrupted is shown again.
const dialog = ref<'refund' | 'change' | 'find' | undefined>((['refund', 'change'] as const).find((name) => findRequest(`${name}.${props.id}`)))
const tender = shallowRef<{ amount: number; change: Money }>()

const hasUnused = computed(() => order.data?.tickets.some(isUnused) === true)
const can = computed(() => ({ refund: hasUnused.value && access.may('refundAnyOrder'), change: hasUnused.value && access.may('changeAnyOrder'), find: access.may('searchOrders') }))
const open = (name: 'refund' | 'change' | 'find') => () => can.value[name] && (dialog.value = name)

// Also after Cancel: a request without a response may have gone through.
function closeAfterSale() {
  dialog.value = undefined
  void order.reload()
}

function noteTender(amount: number, { due, total }: Order) {
  tender.value = { amount, change: { ...total, amount: amount - (due ?? total).amount } }
}

useShortcuts({ F2: () => router.push('/counter'), F3: open('find'), F4: open('change'), F9: open('refund') })
</script>

<template>
  <ConsolePage :heading="order.data && $t('c.counter.orderOf', { reference: order.data.reference })" :back="{ to: '/counter', text: $t('c.counter.title') }">
    <template #tags>
      <StatusTag v-if="order.data" :tone="order.data.status === 'TICKETED' ? 'good' : 'neutral'">{{ $t(`order.status.${order.data.status}`) }}</StatusTag>
    </template>
    <template #actions>
      <UiButton aria-keyshortcuts="F2" @click="router.push('/counter')">{{ $t('c.counter.newSale') }} <KeyHint name="F2" /></UiButton>
      <UiButton v-if="can.find" aria-keyshortcuts="F3" @click="dialog = 'find'">{{ $t('c.counter.find') }} <KeyHint name="F3" /></UiButton>
      <UiButton v-if="can.change" aria-keyshortcuts="F4" @click="dialog = 'change'">{{ $t('c.counter.change') }} <KeyHint name="F4" /></UiButton>
      <UiButton v-if="can.refund" aria-keyshortcuts="F9" @click="dialog = 'refund'">{{ $t('c.counter.refund') }} <KeyHint name="F9" /></UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="order">
      <div class="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_24rem]">
        <PageSection :heading="$t('c.counter.tickets')">
          <template #actions>
            <RouterLink :to="`/orders/${id}`" class="link">{{ $t('c.counter.details') }}</RouterLink>
          </template>
          <TicketLines :tickets="data.tickets" />
        </PageSection>
        <div class="space-y-4">
          <PageSection v-if="data.status === 'RESERVED' && access.may('takeCash') && !shift.pending" :heading="$t('c.counter.payment')">
            <TenderForm v-if="shift.data" :order="data" @tender="noteTender($event, data)" @changed="order.reload" />
            <RouterLink v-else to="/counter" class="link">{{ $t('c.counter.needsShift') }}</RouterLink>
          </PageSection>
          <UiNotice v-if="tender && data.status === 'TICKETED'" tone="good">{{ $t('c.counter.changeDue') }} {{ money(tender.change) }}</UiNotice>
          <PrintButtons :order="data" :tendered="tender?.amount" :has-receipt="cash?.hasReceipt" shortcut />
          <OrderCash ref="cash" :order="data" />
        </div>
      </div>
      <RefundDialog v-if="dialog === 'refund'" :order="data" @close="closeAfterSale" />
      <ChangeDialog v-if="dialog === 'change'" :order="data" @close="closeAfterSale" @done="router.push(`/counter/orders/${$event.order_id}`)" />
    </AsyncContent>
    <FindOrderDialog v-if="dialog === 'find'" @close="dialog = undefined" />
  </ConsolePage>
</template>
