<script setup lang="ts">
// A link to an order's booking, or plain text for staff who may not open it.
import { useAccessStore } from '@/stores/access'

defineProps<{ order: { order_id: string; reference: string; booking_reference?: string } }>()

const access = useAccessStore()
</script>

<template>
  <RouterLink v-if="access.may('getAnyBooking')" :to="`/orders/${order.order_id}`"><slot><span class="link font-mono">{{ order.booking_reference ?? order.reference }}</span></slot></RouterLink>
  <span v-else><slot><span class="font-mono">{{ order.booking_reference ?? order.reference }}</span></slot></span>
</template>
