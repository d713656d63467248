<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order } from '@/api/types'
import { money, type Amount } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import DetailList from '../../ui/DetailList.vue'
import PageSection from '../../ui/PageSection.vue'
import type { Timeline } from './api'
import CustomerLink from './CustomerLink.vue'
import { orderPath } from './orderText'

const { order, timeline } = defineProps<{ order: Order; timeline?: Timeline }>()

const { t } = useI18n()
const format = useFormat()
const unlessZero = (sum?: Amount | null) => (sum?.amount ? money(sum) : undefined)

const items = computed(() => [
  { label: t('c.orders.total'), value: money(order.total) },
  { label: t('c.promoCodes.discount'), value: order.discount && `${money(order.discount)} · ${order.promo_code}` },
  { label: t('c.orders.summary.due'), value: unlessZero(order.due) },
  { label: t('c.orders.summary.payBy'), value: order.hold_expires_at && format.dateTime(order.hold_expires_at) },
  { label: t('change.fee'), value: unlessZero(order.replaces?.fee) },
  { label: t('c.orders.summary.refunded'), value: unlessZero(order.refunded) },
  { label: t('c.orders.summary.replaces'), id: 'replaces' },
  { label: t('c.orders.customer'), id: 'customer' },
  { label: t('c.orders.channel'), value: timeline?.channel && t(`c.orders.channels.${timeline.channel}`) },
  { label: t('c.orders.created'), value: format.dateTime(order.created_at) },
  { label: t('c.orders.summary.id'), id: 'id' },
])
</script>

<template>
  <PageSection :heading="$t('c.orders.summary.heading')">
    <DetailList :items="items">
      <template v-if="order.replaces" #replaces>
        <RouterLink :to="orderPath(order.replaces)" class="link font-mono">{{ order.replaces.reference }}</RouterLink>
      </template>
      <template v-if="timeline" #customer><CustomerLink :customer="timeline.customer" /></template>
      <template #id><span class="font-mono text-sm">{{ order.order_id }}</span></template>
    </DetailList>
  </PageSection>
</template>
