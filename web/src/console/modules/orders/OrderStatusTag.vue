<script setup lang="ts">
import type { OrderStatus } from '@/api/types'
import StatusTag from '../../ui/StatusTag.vue'
import { statusTones } from './orderText'

defineProps<{ status: OrderStatus }>()
</script>

<template>
  <StatusTag :tone="statusTones[status]">{{ $t(`c.orders.statuses.${status}`) }}</StatusTag>
</template>
