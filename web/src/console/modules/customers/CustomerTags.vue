<script setup lang="ts">
// The status of an account, and its kind unless it is an ordinary registered one.
import StatusTag from '../../ui/StatusTag.vue'
import type { Customer } from './api'

defineProps<{ customer: Customer }>()
</script>

<template>
  <span class="inline-flex flex-wrap gap-1.5">
    <StatusTag :tone="customer.status === 'disabled' ? 'danger' : 'good'">{{ $t(`c.customers.statuses.${customer.status}`) }}</StatusTag>
    <StatusTag v-if="customer.kind !== 'registered'">{{ $t(`c.customers.kinds.${customer.kind}`) }}</StatusTag>
    <StatusTag v-else-if="customer.staff" tone="warn">{{ $t('c.customers.staff') }}</StatusTag>
  </span>
</template>
