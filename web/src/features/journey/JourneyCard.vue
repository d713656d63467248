<script setup lang="ts">
import { computed, useId } from 'vue'
import type { Journey } from '@/api/types'
import { useLiveAvailability } from '@/composables/useLiveAvailability'
import { useSaleStart } from '@/composables/useSaleStart'
import UiChevron from '@/ui/UiChevron.vue'
import CheapestTile from './CheapestTile.vue'
import ClassTile from './ClassTile.vue'
import JourneyLegs from './JourneyLegs.vue'
import JourneyTimes from './JourneyTimes.vue'
import { isSold } from './legOffers'
import LegState from './LegState.vue'
import StopList from './StopList.vue'

const { journey, open } = defineProps<{ journey: Journey; open: boolean }>()
defineEmits<{ toggle: []; choose: [classes: string[]] }>()

const stopsId = useId()
const opensAt = useSaleStart(() => journey.legs)
const { live, classesOf, legsOf } = useLiveAvailability(() => (open ? journey : undefined))
const legs = computed(() => legsOf(journey))
const cancelled = computed(() => legs.value.some(({ status }) => status === 'cancelled'))
</script>

<template>
  <article class="card p-4 sm:p-5" :aria-label="journey.legs.map((leg) => leg.service).join(' · ')">
    <div class="grid gap-x-8 gap-y-4 md:grid-cols-[minmax(17rem,5fr)_6fr]">
      <div>
        <JourneyTimes :journey="journey" :class="{ 'text-muted [&_.board-time]:line-through': cancelled }" />
        <LegState v-for="leg in legs" :key="leg.departure_id" :leg="leg" :named="legs.length > 1" class="mt-2" />
        <button
          type="button"
          :aria-expanded="open"
          :aria-controls="stopsId"
          class="mt-1 -mb-2 inline-flex min-h-11 items-center gap-1 text-sm text-rail underline-offset-4 hover:underline"
          @click="$emit('toggle')"
        >
          {{ open ? $t('journey.hideStops') : $t('journey.stops') }}
          <UiChevron :up="open" />
        </button>
        <span v-if="live" class="ms-3 text-sm text-muted">
          <span aria-hidden="true" class="me-1 inline-block size-2 animate-pulse rounded-full bg-rail" />{{ $t('journey.live') }}
        </span>
      </div>
      <p v-if="!legs.every(isSold)" class="self-start rounded-[10px] bg-paper px-4 py-3 text-muted">
        {{ $t(cancelled ? 'leg.cancelled' : 'journey.salesClosedText') }}
      </p>
      <div v-else-if="journey.legs.length > 1" class="grid content-start gap-3 sm:grid-cols-[1fr_auto]">
        <JourneyLegs :journey="journey" />
        <CheapestTile :cheapest="journey.cheapest" :opens-at="opensAt" @choose="$emit('choose', journey.cheapest?.classes ?? [])" />
      </div>
      <div v-else class="grid grid-cols-2 content-start gap-2 sm:grid-cols-3">
        <ClassTile
          v-for="offer in classesOf(journey, 0)"
          :key="offer.class"
          :offer="offer"
          waits
          :opens-at="opensAt"
          @choose="$emit('choose', [offer.class])"
        />
      </div>
    </div>
    <div :id="stopsId">
      <template v-if="open">
        <StopList v-for="leg in journey.legs" :key="leg.departure_id" :leg="leg" class="mt-4 border-t border-line pt-4" />
      </template>
    </div>
  </article>
</template>
