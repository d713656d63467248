<script setup lang="ts">
import { computed } from 'vue'
import type { Journey } from '@/api/types'
import { clockTime, dayShift, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { arrivesAt, departsAt } from './journeyFilter'
import { trainChanges } from './throughService'

const { journey } = defineProps<{ journey: Journey }>()

const from = computed(() => placeName(journey.legs[0]?.from))
const to = computed(() => placeName(journey.legs.at(-1)?.to))
const days = computed(() => dayShift(departsAt(journey), arrivesAt(journey)))
const changes = computed(() => journey.legs.slice(1).map((leg) => leg.departure_id))
const count = computed(() => trainChanges(journey))
</script>

<template>
  <div class="grid grid-cols-[auto_minmax(4.5rem,1fr)_auto] items-start gap-x-4">
    <div>
      <p class="board-time">{{ clockTime(departsAt(journey)) }}</p>
      <p class="mt-1 wrap-anywhere">{{ from }}</p>
    </div>
    <div class="min-w-0 pt-0.5 text-center text-sm text-muted">
      <p class="font-semibold wrap-break-word text-ink">{{ journey.legs.map((leg) => leg.service).join(' · ') }}</p>
      <div class="my-1 flex items-center text-rail" aria-hidden="true">
        <span class="size-2 shrink-0 rounded-full border-2 border-current" />
        <template v-for="change in changes" :key="change">
          <span class="h-0.5 grow bg-current" />
          <span class="size-2 shrink-0 rounded-full border-2 border-current" />
        </template>
        <span class="h-0.5 grow bg-current" />
        <span class="size-2 shrink-0 rounded-full bg-current" />
      </div>
      <p>{{ duration(journey.duration_minutes) }}</p>
      <p v-if="changes.length">{{ count ? $t('journey.changes', { count }, count) : $t('journey.throughService') }}</p>
    </div>
    <div class="text-end">
      <p class="board-time">
        {{ clockTime(arrivesAt(journey))
        }}<sup v-if="days" class="ms-1 text-xs font-normal tracking-normal whitespace-nowrap text-warn max-sm:block max-sm:pt-2">{{ $t('journey.nextDay', { days }, days) }}</sup>
      </p>
      <p class="mt-1 wrap-anywhere">{{ to }}</p>
    </div>
  </div>
</template>
