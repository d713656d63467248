<script setup lang="ts">
import { computed } from 'vue'
import type { Seat } from '@/api/types'
import { extraIcons } from '@/features/product/extraIcons'
import { nameOf } from '@/i18n/serverTexts'

const { seats = [] } = defineProps<{ seats?: readonly Seat[] }>()
const extras = computed(() => new Map(seats.flatMap(({ kept_for: extra }) => (extra ? [[extra.code, extra] as const] : []))))
</script>

<template>
  <ul class="flex flex-wrap gap-x-5 gap-y-1 text-sm text-muted">
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm border border-rail/70 bg-white" />{{ $t('seat.free') }}</li>
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm bg-rail" />{{ $t('seat.selected') }}</li>
    <li class="flex items-center gap-2"><span class="size-4 rounded-sm border border-line bg-line/60" />{{ $t('seat.taken') }}</li>
    <li v-for="[code, extra] in extras" :key="code" class="flex items-center gap-2">
      <component :is="extraIcons[extra.category]" class="size-4 text-rail-deep" aria-hidden="true" />{{ $t('seat.keptFor', { extra: nameOf(extra) }) }}
    </li>
  </ul>
</template>
