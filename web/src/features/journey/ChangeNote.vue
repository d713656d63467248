<script setup lang="ts">
import { computed } from 'vue'
import type { Leg } from '@/api/types'
import { duration, minutesBetween } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { serviceTitle } from './serviceTitle'

// Where and for how long one changes between two legs.
const { before, after } = defineProps<{ before: Leg; after: Leg; stayOnBoard: boolean }>()

const minutes = computed(() => minutesBetween(before.expected_arrives_at, after.expected_departs_at))
</script>

<template>
  <span v-if="stayOnBoard">{{ $t('journey.stayOnBoard', { mode: before.mode, station: placeName(before.to), service: serviceTitle(after) }) }}</span>
  <span v-else-if="minutes < 0" class="font-semibold text-danger">{{ $t('journey.connectionLost', { first: serviceTitle(before), next: serviceTitle(after) }) }}</span>
  <span v-else>{{
    before.to.code === after.from.code
      ? $t('journey.changeAt', { station: placeName(after.from), wait: duration(minutes) })
      : $t('journey.changeBetween', {
          from: placeName(before.to),
          to: placeName(after.from),
          wait: duration(minutes),
        })
  }}</span>
</template>
