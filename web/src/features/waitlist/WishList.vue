<script setup lang="ts">
import type { Waiting } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

defineProps<{ wishes: Waiting['wishes'] }>()

const className = useClassName()
const percent = (permille: number) => Math.round(permille / 10)
</script>

<template>
  <ul class="space-y-3">
    <li v-for="wish in wishes" :key="wish.departure_id + wish.class" class="rounded-[10px] border border-line p-4">
      <p class="text-lg">
        <span class="inline-block font-semibold">{{ placeName(wish.from) }}</span>
        <span aria-hidden="true" class="mx-2 text-rail">→</span>
        <span class="inline-block font-semibold">{{ placeName(wish.to) }}</span>
      </p>
      <p class="text-muted">
        {{ serviceTitle(wish) }} · {{ className({ name: wish.class_name, name_en: wish.class_name_en }) }}
        <template v-if="wish.departs_at"> · {{ dayText(dayOf(wish.departs_at)) }} {{ clockTime(wish.departs_at) }}</template>
      </p>
      <p v-if="wish.ahead !== null" class="mt-2 flex flex-wrap gap-x-5 gap-y-1">
        <span class="font-medium">{{ wish.ahead ? $t('waitlist.ahead', { count: wish.ahead }, wish.ahead) : $t('waitlist.first') }}</span>
        <span v-if="wish.estimated_permille !== null" class="text-muted">
          {{ $t('waitlist.odds', { percent: percent(wish.estimated_permille) }) }}
        </span>
      </p>
    </li>
  </ul>
</template>
