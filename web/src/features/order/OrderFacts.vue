<script setup lang="ts">
import type { Order } from '@/api/types'
import PromoDiscount from '@/features/promo/PromoDiscount.vue'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'

defineProps<{ order: Order }>()
</script>

<template>
  <section class="card space-y-2 p-5" :aria-label="$t('order.summary')">
    <PromoDiscount v-if="order.promo_code && order.discount" :code="order.promo_code" :discount="order.discount" />
    <dl class="grid grid-cols-[auto_1fr] gap-x-4 gap-y-2 [&>dd]:text-end [&>dt]:text-muted">
      <dt>{{ $t('order.total') }}</dt>
      <dd class="font-semibold">{{ money(order.total) }}</dd>
      <template v-if="order.replaces?.fee.amount">
        <dt>{{ $t('change.fee') }}</dt>
        <dd>{{ money(order.replaces.fee) }}</dd>
      </template>
      <template v-if="order.refunded.amount">
        <dt>{{ $t('order.refundedLabel') }}</dt>
        <dd class="font-semibold text-rail">{{ money(order.refunded) }}</dd>
      </template>
      <dt>{{ $t('order.created') }}</dt>
      <dd>{{ dayText(dayOf(order.created_at), 'long') }} {{ clockTime(order.created_at) }}</dd>
      <dt class="text-sm">{{ $t('order.number') }}</dt>
      <dd class="text-sm break-all text-muted">{{ order.order_id }}</dd>
    </dl>
    <RouterLink
      v-if="order.replaces"
      :to="{ name: 'order', params: { id: order.replaces.order_id } }"
      class="inline-flex min-h-11 items-center text-sm text-rail underline underline-offset-4"
    >
      {{ $t('change.old') }}
    </RouterLink>
  </section>
</template>
