<script setup lang="ts">
import type { Leg } from '@/api/types'
import { duration, minutesBetween } from '@/i18n/format'

// Where and for how long one changes between two legs.
const { before, after } = defineProps<{ before: Leg; after: Leg; stayOnBoard: boolean }>()
</script>

<template>
  <span v-if="stayOnBoard">{{ $t('journey.stayOnBoard', { station: before.to.name, service: after.service }) }}</span>
  <span v-else>{{
    before.to.code === after.from.code
      ? $t('journey.changeAt', { station: after.from.name, wait: duration(minutesBetween(before.arrives_at, after.departs_at)) })
      : $t('journey.changeBetween', {
          from: before.to.name,
          to: after.from.name,
          wait: duration(minutesBetween(before.arrives_at, after.departs_at)),
        })
  }}</span>
</template>
