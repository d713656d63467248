<script setup lang="ts">
import { computed } from 'vue'
import type { Journey } from '@/api/types'
import { clockTime, dayShift, duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { arrivesAt, departsAt } from './journeyFilter'
import { serviceTitle } from './serviceTitle'
import { trainChanges } from './throughService'

// The ends of a journey. The slot replaces the train numbers.
const { journey } = defineProps<{ journey: Journey }>()

const from = computed(() => placeName(journey.legs[0]?.from))
const to = computed(() => placeName(journey.legs.at(-1)?.to))
const days = computed(() => dayShift(departsAt(journey), arrivesAt(journey)))
const changes = computed(() => journey.legs.slice(1).map((leg) => leg.departure_id))
const count = computed(() => trainChanges(journey))
</script>

<template>
  <div>
    <div class="grid grid-cols-[auto_1fr_auto] items-center gap-x-2 sm:gap-x-4">
      <p class="board-time max-sm:text-[1.375rem]!">{{ clockTime(departsAt(journey)) }}</p>
      <div class="min-w-0 text-[0.8125rem] leading-tight text-muted sm:text-sm">
        <p class="flex flex-wrap items-center justify-center gap-x-2 text-center">
          <slot>
            <span class="font-semibold text-ink">{{ journey.legs.map((leg) => serviceTitle(leg)).join(' · ') }}</span>
          </slot>
          <span class="whitespace-nowrap">{{ duration(journey.duration_minutes) }}</span>
          <span v-if="changes.length" class="whitespace-nowrap">{{ count ? $t('journey.changes', { count }, count) : $t('journey.throughService', { mode: journey.legs[0]?.mode }) }}</span>
        </p>
        <div class="mt-0.5 flex items-center text-rail" aria-hidden="true">
          <span class="size-1.5 shrink-0 rounded-full border border-current" />
          <template v-for="change in changes" :key="change">
            <span class="h-px grow bg-current" />
            <span class="size-1.5 shrink-0 rounded-full border border-current" />
          </template>
          <span class="h-px grow bg-current" />
          <span class="size-1.5 shrink-0 rounded-full bg-current" />
        </div>
      </div>
      <p class="board-time whitespace-nowrap max-sm:text-[1.375rem]!">
        {{ clockTime(arrivesAt(journey))
        }}<sup v-if="days" class="ms-0.5 text-xs font-medium tracking-normal text-warn" :title="$t('journey.nextDay', { count: days })">
          <span aria-hidden="true">+{{ days }}</span>
          <span class="sr-only">{{ $t('journey.nextDay', { count: days }) }}</span>
        </sup>
      </p>
    </div>
    <!-- A row of their own gives long names the whole width. -->
    <p class="flex flex-wrap gap-x-3 text-sm leading-snug wrap-break-word break-keep sm:text-base">
      <span class="grow basis-[min-content]">{{ from }}</span>
      <span class="grow basis-[min-content] text-end">{{ to }}</span>
    </p>
  </div>
</template>
