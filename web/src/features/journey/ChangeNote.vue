<script setup lang="ts">
import type { Leg } from '@/api/types'
import { duration, minutesBetween } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

// Where and for how long one changes between two legs.
const { before, after } = defineProps<{ before: Leg; after: Leg; stayOnBoard: boolean }>()
</script>

<template>
  <span v-if="stayOnBoard">{{ $t('journey.stayOnBoard', { station: placeName(before.to), service: after.service }) }}</span>
  <span v-else>{{
    before.to.code === after.from.code
      ? $t('journey.changeAt', { station: placeName(after.from), wait: duration(minutesBetween(before.arrives_at, after.departs_at)) })
      : $t('journey.changeBetween', {
          from: placeName(before.to),
          to: placeName(after.from),
          wait: duration(minutesBetween(before.arrives_at, after.departs_at)),
        })
  }}</span>
</template>
