<script setup lang="ts">
// The booking of an order at the counter: pay, refund, change and print, by keyboard.
import { computed, ref, shallowRef, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import type { Money } from '@/api/types'
import { allTickets } from '@/features/itinerary/bookingTickets'
import { money } from '@/i18n/format'
import LateJourneys from '@/features/compensation/LateJourneys.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import PageSection from '../../ui/PageSection.vue'
import InvoiceButton from '../invoices/InvoiceButton.vue'
import OrderStatusTag from '../orders/OrderStatusTag.vue'
import AfterSaleDialogs from './AfterSaleDialogs.vue'
import { counterApi } from './api'
import BookingCard from './BookingCard.vue'
import BookingHistory from './BookingHistory.vue'
import BookingJourneys from './BookingJourneys.vue'
import BookingNotices from './BookingNotices.vue'
import { bookingStatus, cardOrder, currentOrder, currentTickets, unpaidOrder, type AfterSaleStep } from './bookingState'
import FindOrderDialog from './FindOrderDialog.vue'
import KeyHint from './KeyHint.vue'
import OrderCash from './OrderCash.vue'
import PrintButtons from './PrintButtons.vue'
import TenderForm from './TenderForm.vue'
import TicketLines from './TicketLines.vue'
import { useOpenSteps } from './useOpenSteps'
import { useOwnShift } from './useOwnShift'
import { useShortcuts } from './useShortcuts'

const props = defineProps<{ id: string }>()

const router = useRouter()
const access = useAccessStore()
const shift = useOwnShift()
const booking = useResource((signal) => counterApi.booking(props.id, signal))
const cash = useTemplateRef('cash')
const step = shallowRef<AfterSaleStep>()
const isFinding = ref(false)
const tender = shallowRef<{ orderId: string; amount?: number; change: Money }>()

const unpaid = computed(() => booking.data && unpaidOrder(booking.data))
const taken = computed(() => (booking.data?.orders.some(({ order_id, status }) => order_id === tender.value?.orderId && ['TICKETED', 'PAID'].includes(status)) ? tender.value : undefined))
const steps = useOpenSteps(() => booking.data)
const can = computed(() => ({ ...steps.value, find: access.may('searchOrders') }))
const open = (kind: AfterSaleStep['kind']) => can.value[kind] && (step.value = { kind })

function afterSale() {
  tender.value = undefined
  void booking.reload()
}

useShortcuts({ F2: () => router.push('/counter'), F3: () => (isFinding.value = can.value.find), F4: () => open('change'), F7: () => open('extras'), F9: () => open('refund') })
</script>

<template>
  <ConsolePage :heading="booking.data && $t('c.counter.orderOf', { reference: booking.data.reference })" :back="{ to: '/counter', text: $t('c.counter.title') }">
    <template #tags>
      <OrderStatusTag v-if="booking.data" :status="bookingStatus(booking.data)" />
    </template>
    <template #actions>
      <UiButton aria-keyshortcuts="F2" @click="router.push('/counter')">{{ $t('c.counter.newSale') }} <KeyHint name="F2" /></UiButton>
      <UiButton v-if="can.find" aria-keyshortcuts="F3" @click="isFinding = true">{{ $t('c.counter.find') }} <KeyHint name="F3" /></UiButton>
      <InvoiceButton v-if="booking.data" :booking="booking.data" />
      <UiButton v-if="can.change" aria-keyshortcuts="F4" @click="open('change')">{{ $t('c.counter.change') }} <KeyHint name="F4" /></UiButton>
      <UiButton v-if="can.seat" @click="open('seat')">{{ $t('ticket.changeSeat') }}</UiButton>
      <UiButton v-if="can.extras" aria-keyshortcuts="F7" @click="open('extras')">{{ $t('c.counter.options.extras') }} <KeyHint name="F7" /></UiButton>
      <UiButton v-if="can.infant" @click="open('infant')">{{ $t('infant.add') }}</UiButton>
      <UiButton v-if="can.refund" aria-keyshortcuts="F9" @click="open('refund')">{{ $t(booking.data && cardOrder(booking.data) ? 'c.counter.card.refund' : 'c.counter.refund') }} <KeyHint name="F9" /></UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="booking">
      <div class="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_24rem]">
        <div class="min-w-0 space-y-4">
          <BookingNotices :booking="data" />
          <BookingCard :booking="data" />
          <BookingJourneys :booking="data" @open="step = $event" />
          <LateJourneys v-if="access.may('getAnyCompensation')" :booking="data" as-staff :read-only="!access.may('claimAnyCompensation')" @claimed="booking.reload" />
          <PageSection v-if="allTickets(data).length" :heading="$t('c.counter.tickets')">
            <TicketLines :tickets="currentTickets(data).length ? currentTickets(data) : allTickets(data)" :booking="data" />
          </PageSection>
        </div>
        <div class="min-w-0 space-y-4">
          <PageSection v-if="unpaid && access.may('takeCash') && !shift.pending" :heading="$t('c.counter.payment')">
            <TenderForm v-if="shift.data || access.isReseller" :key="unpaid.order_id" :order="unpaid" @tender="(amount, change) => (tender = { orderId: unpaid!.order_id, amount, change })" @changed="booking.reload" />
            <RouterLink v-else to="/counter" class="link">{{ $t('c.counter.needsShift') }}</RouterLink>
          </PageSection>
          <UiNotice v-if="taken?.amount" tone="good">{{ $t('c.counter.changeDue') }} {{ money(taken.change) }}</UiNotice>
          <PrintButtons :order="currentOrder(data)" :tendered="taken?.amount" :has-receipt="cash?.hasReceipt" shortcut />
          <OrderCash ref="cash" :booking="data" @corrected="afterSale" />
          <BookingHistory :booking="data" />
          <RouterLink v-if="!access.isReseller" :to="`/orders/${id}`" class="link inline-block">{{ $t('c.counter.details') }}</RouterLink>
        </div>
      </div>
      <AfterSaleDialogs v-model="step" :booking="data" :is-stale="booking.pending" @changed="afterSale" />
    </AsyncContent>
    <FindOrderDialog v-if="isFinding" @close="isFinding = false" />
  </ConsolePage>
</template>
