<script setup lang="ts">
// A link to an order, or its id for those who may not open it.
import { useAccessStore } from '@/stores/access'

defineProps<{ id: string }>()

const access = useAccessStore()
</script>

<template>
  <RouterLink v-if="access.may('getAnyBooking')" :to="`/orders/${id}`" class="link whitespace-nowrap">{{ $t('c.finance.openOrder') }}</RouterLink>
  <span v-else class="font-mono text-sm">{{ id }}</span>
</template>
