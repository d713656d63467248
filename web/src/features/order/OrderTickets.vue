<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Order } from '@/api/types'
import { isUnused } from '@/features/ticket/isUnused'
import RefundDialog from '@/features/ticket/RefundDialog.vue'
import TicketCard from '@/features/ticket/TicketCard.vue'
import { directionsOf } from '@/features/trip/directions'
import UiButton from '@/ui/UiButton.vue'
import LegNews from './LegNews.vue'
import { useOrderActions } from './useOrderActions'

const { order } = defineProps<{ order: Order }>()

const { refund } = useOrderActions(() => order.order_id)
const refunding = ref<string[]>()
const refundable = computed(() => order.tickets.filter(isUnused))

function ask(ticketIds: string[]) {
  refund.problem.value = undefined
  refunding.value = ticketIds
}

async function confirm(ticketIds: string[], quote: string) {
  if (await refund.run(ticketIds, quote)) refunding.value = undefined
}
</script>

<template>
  <section class="space-y-4">
    <template v-for="{ name, legs } in directionsOf(order.legs)" :key="name ?? ''">
      <h2 v-if="name" class="mb-2 text-lg font-semibold">{{ $t(`trip.${name}`) }}</h2>
      <template v-for="leg in legs" :key="leg.leg">
        <LegNews :order="order" :leg="leg" />
        <TicketCard
          v-for="ticket in order.tickets.filter((each) => each.leg === leg.leg)"
          :key="ticket.ticket_id"
          :ticket="ticket"
          @change="$router.push({ name: 'change', params: { id: order.order_id }, query: { ticket: ticket.ticket_id } })"
          @refund="ask([ticket.ticket_id])"
        />
      </template>
    </template>
    <div v-if="refundable.length > 1" class="text-end">
      <UiButton variant="danger" @click="ask(refundable.map(({ ticket_id }) => ticket_id))">{{ $t('ticket.refundAll') }}</UiButton>
    </div>
    <RefundDialog
      v-if="refunding"
      :order-id="order.order_id"
      :tickets="refundable"
      :preselected="refunding"
      :pending="refund.pending.value"
      :problem="refund.problem.value"
      @confirm="confirm"
      @close="refunding = undefined"
    />
  </section>
</template>
