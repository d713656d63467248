<script setup lang="ts">
// A call to a payment provider that failed and is being retried.
import { useFormat } from '../../composables/useFormat'
import StatusTag from '../../ui/StatusTag.vue'

defineProps<{ attempts: number; nextAt: string; message: string }>()

const format = useFormat()
</script>

<template>
  <StatusTag tone="danger">{{ $t('c.finance.retrying') }}</StatusTag>
  <p class="text-sm text-muted">{{ $t('c.finance.attempts', { count: attempts, time: format.dateTime(nextAt) }, attempts) }}</p>
  <p v-if="message" class="font-mono text-sm wrap-anywhere">{{ message }}</p>
</template>
