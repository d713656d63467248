<script setup lang="ts">
import type { Order } from '@/api/types'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'

defineProps<{ order: Order }>()
</script>

<template>
  <dl class="card space-y-2 p-5">
    <div class="flex justify-between gap-4">
      <dt class="text-muted">{{ $t('order.reference') }}</dt>
      <dd class="font-mono font-semibold tracking-wider">{{ order.reference }}</dd>
    </div>
    <div class="flex justify-between gap-4">
      <dt class="text-muted">{{ $t('order.total') }}</dt>
      <dd class="font-semibold">{{ money(order.total) }}</dd>
    </div>
    <div v-if="order.replaces?.fee.amount" class="flex justify-between gap-4">
      <dt class="text-muted">{{ $t('change.fee') }}</dt>
      <dd>{{ money(order.replaces.fee) }}</dd>
    </div>
    <div v-if="order.refunded.amount" class="text-end text-rail">{{ $t('order.refunded', { amount: money(order.refunded) }) }}</div>
    <div class="text-sm text-muted">
      {{ $t('order.created', { time: `${dayText(dayOf(order.created_at), 'long')} ${clockTime(order.created_at)}` }) }}
    </div>
    <RouterLink
      v-if="order.replaces"
      :to="{ name: 'order', params: { id: order.replaces.order_id } }"
      class="inline-flex min-h-11 items-center text-sm text-rail underline underline-offset-4"
    >
      {{ $t('change.old') }}
    </RouterLink>
    <div class="text-sm break-all text-muted">{{ $t('order.number', { number: order.order_id }) }}</div>
  </dl>
</template>
