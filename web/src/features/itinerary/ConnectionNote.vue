<script setup lang="ts">
// Where one changes between two trains, and how much time is expected for it.
import { computed } from 'vue'
import type { OrderLeg } from '@/api/types'
import { duration, minutesBetween } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

const { before, after } = defineProps<{ before: Pick<OrderLeg, 'to' | 'expected_arrives_at'>; after: Pick<OrderLeg, 'from' | 'expected_departs_at'> }>()

const minutes = computed(() => minutesBetween(before.expected_arrives_at ?? '', after.expected_departs_at ?? ''))
</script>

<template>
  <p v-if="minutes >= 0" class="border-s-2 border-dotted border-line-strong ps-3 text-sm text-muted">
    {{
      before.to.code === after.from.code
        ? $t('journey.changeAt', { station: placeName(after.from), wait: duration(minutes) })
        : $t('journey.changeBetween', { from: placeName(before.to), to: placeName(after.from), wait: duration(minutes) })
    }}
  </p>
</template>
