<script setup lang="ts">
// A route that is offered in place of a journey, with its price for the whole party. The slot takes the button.
import type { Alternative } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import ChangeBalance from './ChangeBalance.vue'
import JourneyItinerary from './JourneyItinerary.vue'

defineProps<{ route: Alternative }>()

const className = useClassName()
</script>

<template>
  <article class="rounded-xl border border-line-strong p-3 sm:p-4" :aria-label="route.legs.map(({ service }) => service).join(' · ')">
    <JourneyItinerary v-slot="{ leg }" :journey="route">
      <span class="text-muted">{{ leg.ticket_ids.length ? $t('remedy.kept') : className({ name: leg.class_name, name_en: leg.class_name_en }) }}</span>
    </JourneyItinerary>
    <div class="mt-3 flex flex-wrap items-center justify-between gap-2">
      <ChangeBalance :quote="route" />
      <slot />
    </div>
  </article>
</template>
