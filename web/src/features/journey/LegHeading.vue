<script setup lang="ts">
import { computed } from 'vue'
import type { Journey, Leg } from '@/api/types'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import ChangeNote from './ChangeNote.vue'
import { serviceTitle } from './serviceTitle'
import { staysOnBoard } from './throughService'

// Above the classes of one leg: how one comes to it, and where it goes.
const { journey, index } = defineProps<{ journey: Journey; index: number }>()

const leg = computed(() => journey.legs[index] as Leg)
const before = computed(() => journey.legs[index - 1])
</script>

<template>
  <p v-if="before" class="mt-4 text-sm text-warn"><ChangeNote :before="before" :after="leg" :stay-on-board="staysOnBoard(journey, index)" /></p>
  <h2 class="mt-4">
    <span class="me-2 font-semibold">{{ serviceTitle(leg) }}</span>
    {{ placeName(leg.from) }} {{ clockTime(leg.departs_at) }} – {{ clockTime(leg.arrives_at) }} {{ placeName(leg.to) }}
    <span class="ms-1 text-sm text-muted">{{ dayText(dayOf(leg.departs_at)) }}</span>
  </h2>
</template>
