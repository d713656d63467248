<script setup lang="ts">
// Whether a shift is open or balanced, or else each tender that is off.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import StatusTag from '../../ui/StatusTag.vue'
import type { Shift } from './api'
import { cashTender, tenderName } from './tenders'

const { shift } = defineProps<{ shift: Shift }>()
const { t } = useI18n()
const off = computed(() => [{ tender: cashTender, difference: shift.difference }, ...shift.tenders].filter(({ difference }) => difference?.amount !== 0))
const textOf = (difference: Shift['difference']): string =>
  difference ? t(difference.amount > 0 ? 'c.counter.shift.over' : 'c.counter.shift.under', { amount: money({ ...difference, amount: Math.abs(difference.amount) }) }) : t('c.counter.tender.notCounted')
</script>

<template>
  <StatusTag v-if="shift.status === 'open'">{{ $t('c.counter.shift.status.open') }}</StatusTag>
  <StatusTag v-else-if="!off.length" tone="good">{{ $t('c.counter.shift.balanced') }}</StatusTag>
  <span v-else class="inline-flex flex-wrap justify-end gap-1">
    <StatusTag v-for="{ tender, difference } in off" :key="tender.code" :tone="difference && difference.amount < 0 ? 'danger' : 'warn'">{{ tenderName(tender) }} · {{ textOf(difference) }}</StatusTag>
  </span>
</template>
