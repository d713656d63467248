<script setup lang="ts">
import type { Booking, BookingJourney } from '@/api/types'
import { disruptionCauses } from './causeText'

defineProps<{ booking: Booking; journey: BookingJourney }>()
</script>

<template>
  <div class="space-y-1">
    <p v-for="sentence in disruptionCauses(booking, journey)" :key="sentence">{{ sentence }}</p>
  </div>
</template>
