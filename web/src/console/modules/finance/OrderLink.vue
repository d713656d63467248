<script setup lang="ts">
// The id of an order, which tells rows apart, and a link for those who may open it.
import { useAccessStore } from '@/stores/access'

defineProps<{ id: string }>()

const access = useAccessStore()
</script>

<template>
  <RouterLink v-if="access.may('getAnyBooking')" :to="`/orders/${id}`" class="link whitespace-nowrap">{{ $t('c.finance.openOrder') }}</RouterLink>
  <span class="block font-mono text-xs wrap-anywhere text-muted">{{ id }}</span>
</template>
