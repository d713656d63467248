<script setup lang="ts">
// The pass or gift card of a booking, its voucher and its reversals. Names and the code are hidden until they are asked for.
import { computed, ref, shallowRef } from 'vue'
import type { Booking, Passengers } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import PageSection from '../../ui/PageSection.vue'
import { ordersApi } from '../orders/api'
import { cardOrder, orderSum } from './bookingState'
import CardDetails from './CardDetails.vue'
import VoucherHandover from './VoucherHandover.vue'

const { booking } = defineProps<{ booking: Booking }>()

const { may } = useAccessStore()
const order = computed(() => cardOrder(booking))
const credit = computed(() => orderSum(booking, 'refunded_as_credit'))
const withOwnVoucher = computed(() => [...booking.orders].reverse().find(({ card, status, refunded_as_credit }) => refunded_as_credit ?? (card?.kind === 'gift_card' && status === 'TICKETED')))
// The refund of what a void voucher paid is on a new one.
const withVoucher = computed(() => withOwnVoucher.value ?? (booking.money.refunded_to?.some(({ voucher }) => voucher) ? booking.orders[0] : undefined))
const showsCode = ref(false)
const holder = shallowRef<Passengers['passengers'][number]>()
const { run: reveal, pending, problem } = useAsyncAction(async () => (holder.value = (await ordersApi.passengers(booking.booking_id)).passengers[0]))
</script>

<template>
  <UiNotice v-if="booking.money.reversed" tone="warn">{{ $t('c.counter.reversed', { amount: money(booking.money.reversed) }) }}</UiNotice>
  <PageSection v-if="order?.card" :heading="$t(`c.counter.card.kinds.${order.card.kind}`)">
    <template v-if="order.card.holder && !holder && may('getPassengers')" #actions>
      <UiButton :pending="pending" @click="reveal()">{{ $t('c.orders.tickets.reveal') }}</UiButton>
    </template>
    <UiProblem :problem="problem" class="mb-3" />
    <CardDetails :card="order.card" :price="order.total" :holder="holder" />
  </PageSection>
  <PageSection v-if="withVoucher && may('getAnyOrderVoucher')" :heading="$t('c.counter.voucher.heading')">
    <p v-if="credit" class="mb-2">{{ $t('c.counter.voucher.credited', { amount: money(credit) }) }}</p>
    <VoucherHandover v-if="showsCode" :order-id="withVoucher.order_id" />
    <UiButton v-else @click="showsCode = true">{{ $t('c.counter.voucher.show') }}</UiButton>
  </PageSection>
</template>
