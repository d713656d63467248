<script setup lang="ts">
// The lines and carriers of some legs. A line that is already their title is not repeated.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Leg } from '@/api/types'

const { legs } = defineProps<{ legs: readonly Pick<Leg, 'title' | 'line' | 'carrier'>[] }>()

const { t } = useI18n()
const names = (all: (string | undefined)[]): string => [...new Set(all.filter(Boolean))].join(', ')
const text = computed(() => {
  const line = names(legs.map((leg) => (leg.title ? undefined : leg.line?.name)))
  const carrier = names(legs.map((leg) => leg.carrier?.name))
  return [line && t('journey.line', { line }), carrier && t('journey.operatedBy', { carrier })].filter(Boolean).join(' · ')
})
</script>

<template>
  <p v-if="text" class="text-sm text-muted wrap-anywhere">{{ text }}</p>
</template>
