<script setup lang="ts">
// A route that is offered in place of a journey, with its price for the whole party. The slot takes the button.
import { computed } from 'vue'
import type { Alternative, BookingJourney } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { duration, minutesBetween } from '@/i18n/format'
import ChangeBalance from './ChangeBalance.vue'
import JourneyItinerary from './JourneyItinerary.vue'

const { route, journey } = defineProps<{ route: Alternative; journey: BookingJourney }>()

const className = useClassName()

// Measured against the timetable, because passengers plan to be there by then even if their train is late.
const minutesEarlier = computed(() => {
  const [first] = route.legs
  const booked = journey.legs.find(({ from }) => from.code === first?.from.code) ?? journey.legs[(journey.remedies?.first_open_leg ?? 1) - 1]
  return first && booked && !first.ticket_ids.length ? minutesBetween(first.expected_departs_at ?? '', (booked.schedule_change ?? booked).departs_at ?? '') : 0
})
</script>

<template>
  <article class="rounded-xl border border-line-strong p-3 sm:p-4" :aria-label="route.legs.map(({ service }) => service).join(' · ')">
    <p v-if="minutesEarlier > 0" class="mb-2 w-fit rounded-full bg-warn-soft px-2.5 py-0.5 text-sm font-semibold text-warn">
      {{ $t('remedy.earlier', { time: duration(minutesEarlier) }) }}
    </p>
    <JourneyItinerary v-slot="{ leg }" :journey="route">
      <span class="text-muted">{{ leg.ticket_ids.length ? $t('remedy.kept') : className({ name: leg.class_name, name_en: leg.class_name_en }) }}</span>
    </JourneyItinerary>
    <div class="mt-3 flex flex-wrap items-center justify-between gap-2">
      <ChangeBalance :quote="route" />
      <slot />
    </div>
  </article>
</template>
