<script setup lang="ts">
import { computed } from 'vue'
import type { Order, OrderLeg } from '@/api/types'
import { asItRuns } from '@/features/ticket/asItRuns'
import { isUnused } from '@/features/ticket/isUnused'
import { clockTime, dayOf, dayText, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiNotice from '@/ui/UiNotice.vue'
import { delayMinutes, isMissed } from './orderLegs'

// What has changed on one leg since the sale. Shows nothing if nothing has.
const { order, leg } = defineProps<{ order: Order; leg: OrderLeg }>()

type Times = Pick<OrderLeg, 'departs_at' | 'arrives_at'>

const now = computed(() => asItRuns(leg))
const cancelled = computed(() => leg.status === 'cancelled')
const missed = computed(() => isMissed(order, leg))
const upset = computed(() => leg.status !== 'scheduled' || leg.schedule_change || missed.value || leg.fee_free || leg.alternative)
const unused = computed(() => order.tickets.find((ticket) => ticket.leg === leg.leg && isUnused(ticket)))

const times = ({ departs_at, arrives_at }: Times) =>
  departs_at && arrives_at ? `${dayText(dayOf(departs_at))} ${clockTime(departs_at)}–${clockTime(arrives_at)}` : ''
</script>

<template>
  <UiNotice v-if="upset || leg.departure_platform || leg.arrival_platform" :tone="cancelled ? 'danger' : upset ? 'warn' : 'info'" class="space-y-1">
    <p class="font-semibold">{{ now.service }} {{ placeName(now.from) }} → {{ placeName(now.to) }}</p>
    <p v-if="leg.schedule_change">
      {{ $t('leg.changed', { now: `${now.service} ${times(leg.schedule_change)}`, sold: `${leg.service} ${times(leg)}` }) }}
    </p>
    <p v-if="cancelled">{{ $t('leg.cancelled') }}</p>
    <template v-else>
      <p v-if="leg.status === 'delayed'">{{ $t('leg.delayed', { delay: duration(delayMinutes(leg)), times: times(now) }) }}</p>
      <p v-if="leg.departure_platform">{{ $t('leg.platform', { platform: leg.departure_platform }) }}</p>
      <p v-if="leg.arrival_platform">{{ $t('leg.arrivalPlatform', { platform: leg.arrival_platform }) }}</p>
    </template>
    <p v-if="missed">{{ $t('leg.missed') }}</p>
    <p v-if="leg.alternative">{{ $t('leg.offer', { train: `${leg.alternative.service} ${times(leg.alternative)}` }) }}</p>
    <p v-if="leg.fee_free && unused">{{ $t('leg.feeFree') }}</p>
    <RouterLink
      v-if="leg.alternative && unused"
      :to="{ name: 'change', params: { id: order.order_id }, query: { ticket: unused.ticket_id, offered: '1' } }"
      class="inline-flex min-h-11 items-center font-semibold underline underline-offset-4"
    >
      {{ $t('leg.take', { train: leg.alternative.service }) }}
    </RouterLink>
  </UiNotice>
</template>
