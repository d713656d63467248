<script setup lang="ts">
import BookingDetails from '@/features/order/BookingDetails.vue'

defineProps<{ id: string }>()
</script>

<template>
  <BookingDetails :id="id" :key="id" />
</template>
