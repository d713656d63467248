<script setup lang="ts">
import { locale } from '@/i18n'
import type { LogLine } from '../types'

defineProps<{ line: LogLine }>()

const colours: Record<string, string> = { ordered: 'text-rail', seats_seen: 'text-rail', changed: 'text-rail', better_seen: 'text-rail', blocked: 'text-warn', change_unpaid: 'text-warn', refused: 'text-danger', trouble: 'text-warn', sign_in_needed: 'text-warn', question: 'text-warn' }
</script>

<template>
  <span class="min-w-0 wrap-anywhere">
    <span v-if="line.step !== 'begun' || !line.message.en" class="me-2 font-medium" :class="colours[line.step]">{{ $t(`w.log.step.${line.step}`) }}</span>
    {{ line.message[locale] }}
  </span>
</template>
