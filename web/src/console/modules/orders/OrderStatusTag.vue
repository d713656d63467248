<script setup lang="ts">
import StatusTag from '../../ui/StatusTag.vue'
import { statusTones, type TagStatus } from './orderText'

defineProps<{ status: TagStatus }>()
</script>

<template>
  <StatusTag :tone="status === 'unconfirmed' ? 'warn' : statusTones[status]">{{ $t(`c.orders.statuses.${status}`) }}</StatusTag>
</template>
