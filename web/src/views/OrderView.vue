<script setup lang="ts">
import OrderDetails from '@/features/order/OrderDetails.vue'

defineProps<{ id: string }>()
</script>

<template>
  <OrderDetails :id="id" :key="id" />
</template>
