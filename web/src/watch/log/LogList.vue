<script setup lang="ts">
import { computed } from 'vue'
import type { LogLine } from '../types'
import LocalTime from '../ui/LocalTime.vue'
import LogText from './LogText.vue'

const { lines } = defineProps<{ lines: LogLine[] }>()

const newestFirst = computed(() => [...lines].reverse())
</script>

<template>
  <div role="log" :aria-label="$t('w.log.heading')" class="card">
    <p v-if="!lines.length" class="p-5 text-muted">{{ $t('w.log.empty') }}</p>
    <ol v-else class="divide-y divide-line">
      <li v-for="line in newestFirst" :key="line.id" class="grid grid-cols-[auto_1fr] gap-x-3 px-4 py-2.5 text-[0.95rem] sm:grid-cols-[9rem_9rem_1fr] sm:px-5">
        <LocalTime :at="line.at" class="text-muted" />
        <span class="truncate text-muted" :title="line.about">{{ line.about }}</span>
        <LogText :line="line" class="max-sm:col-span-2" />
      </li>
    </ol>
  </div>
</template>
