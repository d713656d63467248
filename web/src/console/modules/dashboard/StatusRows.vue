<script setup lang="ts">
// Labelled values. A row with `to` leads to the list behind it.
import { RouterLink } from 'vue-router'
import { ChevronRight } from '@lucide/vue'
import StatusTag, { type Tone } from '../../ui/StatusTag.vue'

export interface StatusRow {
  label: string
  value: string
  tone?: Tone
  to?: string
}

defineProps<{ rows: StatusRow[] }>()
</script>

<template>
  <ul class="divide-y divide-line">
    <li v-for="{ label, value, tone, to } in rows" :key="label">
      <component :is="to ? RouterLink : 'div'" :to="to" class="flex items-center gap-2 py-2 ps-4 pe-2 -outline-offset-3" :class="{ 'hover:bg-paper': to }">
        <span class="grow">{{ label }}</span>
        <StatusTag v-if="tone" :tone="tone" class="whitespace-normal!">{{ value }}</StatusTag>
        <span v-else class="px-2 text-end text-muted">{{ value }}</span>
        <ChevronRight class="size-4 shrink-0 text-muted" :class="{ invisible: !to }" aria-hidden="true" />
      </component>
    </li>
  </ul>
</template>
