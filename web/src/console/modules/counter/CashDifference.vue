<script setup lang="ts">
// Counted less expected cash, in words.
import type { Money } from '@/api/types'
import { money } from '@/i18n/format'
import StatusTag from '../../ui/StatusTag.vue'

defineProps<{ difference: Money }>()
</script>

<template>
  <StatusTag v-if="difference.amount === 0" tone="good">{{ $t('c.counter.shift.balanced') }}</StatusTag>
  <StatusTag v-else-if="difference.amount > 0" tone="warn">{{ $t('c.counter.shift.over', { amount: money(difference) }) }}</StatusTag>
  <StatusTag v-else tone="danger">{{ $t('c.counter.shift.under', { amount: money({ ...difference, amount: -difference.amount }) }) }}</StatusTag>
</template>
