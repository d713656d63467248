<script setup lang="ts">
import { ref } from 'vue'
import WishList from '@/features/waitlist/WishList.vue'
import { useAccessStore } from '@/stores/access'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import OrderCash from '../counter/OrderCash.vue'
import { ordersApi } from './api'
import OrderActions from './OrderActions.vue'
import OrderNotes from './OrderNotes.vue'
import OrderPayments from './OrderPayments.vue'
import OrderStatusTag from './OrderStatusTag.vue'
import OrderSummary from './OrderSummary.vue'
import OrderTickets from './OrderTickets.vue'
import OrderTimeline from './OrderTimeline.vue'

const { id } = defineProps<{ id: string }>()

const access = useAccessStore()
// Counts the changes made on this page.
const version = ref(0)
const order = useResource((signal) => ordersApi.order(id, signal), { watch: version })
const timeline = access.may('getOrderTimeline') ? useResource((signal) => ordersApi.timeline(id, signal), { watch: version }) : undefined
</script>

<template>
  <ConsolePage
    :heading="order.data && $t('c.orders.heading', { reference: order.data.reference })"
    :back="access.may('listAnyOrders') ? { to: '/orders', text: $t('c.orders.title') } : undefined"
  >
    <template v-if="order.data" #tags>
      <OrderStatusTag :status="order.data.status" />
      <StatusTag v-if="order.data.tickets.some(({ test }) => test)" tone="warn">{{ $t('c.orders.test') }}</StatusTag>
    </template>
    <template v-if="order.data" #actions><OrderActions :order="order.data" @changed="version++" /></template>
    <AsyncContent v-slot="{ data }" :of="order">
      <div class="grid items-start gap-4 xl:grid-cols-[minmax(0,1fr)_26rem]">
        <div class="min-w-0 space-y-4">
          <OrderTickets v-if="data.tickets.length" :order="data" />
          <PageSection v-else-if="data.waits_for" :heading="$t('waitlist.waitingFor')"><WishList :wishes="data.waits_for.wishes" /></PageSection>
          <OrderPayments v-if="timeline?.data" :entries="timeline.data.entries" />
          <OrderCash :order="data" @changed="version++" />
          <OrderNotes v-if="access.may('listOrderNotes')" :order-id="id" />
        </div>
        <div class="min-w-0 space-y-4">
          <OrderSummary :order="data" :timeline="timeline?.data" />
          <OrderTimeline v-if="timeline" :timeline="timeline" />
        </div>
      </div>
    </AsyncContent>
  </ConsolePage>
</template>
