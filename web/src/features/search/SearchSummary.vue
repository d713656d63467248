<script setup lang="ts">
// The heading of the results, with the search form behind a button. The slot follows the heading in tab order.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useLoad } from '@/composables/useLoad'
import { dayText, weekdayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useStationStore } from '@/stores/stations'
import UiButton from '@/ui/UiButton.vue'
import SearchForm from './SearchForm.vue'
import type { Trip } from './trip'
import { usePartyText } from './usePartyText'

const longTitle = 32

const { trip, returning } = defineProps<{ trip: Trip; returning: boolean }>()
const emit = defineEmits<{ search: [Trip] }>()

const { t } = useI18n()
const stations = useStationStore()
const partyText = usePartyText()
const heading = useTemplateRef<HTMLElement>('heading')
const editing = ref(false)

const { data: ends, load } = useLoad(async () => {
  const [from, to] = await Promise.all([stations.byCode(trip.from), stations.byCode(trip.to)])
  return { from, to }
})
watch([() => trip.from, () => trip.to], load, { immediate: true })

const title = computed(() => {
  if (!ends.value) return t('search.submit')
  const [from, to] = [placeName(ends.value.from), placeName(ends.value.to)]
  return t('journey.heading', returning ? { from: to, to: from } : { from, to })
})
const details = computed(() => {
  const { date, mode, time } = (returning && trip.inbound) || trip.outward
  return [
    t('trip.date', { day: dayText(date), weekday: weekdayText(date) }),
    time && t(`search.times.${mode}`, { time }),
    !returning && trip.inbound && t('search.returnOn', { date: dayText(trip.inbound.date) }),
    ...partyText(trip.party),
  ].filter(Boolean)
})

const focus = (): void => heading.value?.focus({ preventScroll: true })

function search(next: Trip): void {
  editing.value = false
  focus()
  emit('search', next)
}

defineExpose({ focus })
</script>

<template>
  <div>
    <div class="relative flex items-center justify-between gap-3">
      <div class="min-w-0">
        <h1
          ref="heading"
          tabindex="-1"
          class="leading-snug font-semibold tracking-tight wrap-break-word break-keep outline-none"
          :class="title.length > longTitle ? 'text-base sm:text-2xl' : 'text-lg sm:text-3xl'"
        >
          <span v-if="trip.inbound" class="text-rail">{{ $t(`journey.directions.${returning ? 'inbound' : 'outward'}`) }} · </span>{{ title }}
        </h1>
        <p class="flex flex-wrap gap-x-1 text-sm text-muted sm:text-base">
          <span v-for="(detail, index) in details" :key="index" class="whitespace-nowrap">{{ detail }}{{ index + 1 < details.length ? ' ·' : '' }}</span>
        </p>
      </div>
      <slot />
      <UiButton :disabled="!ends" :aria-expanded="editing" :aria-label="editing ? undefined : $t('search.changeLabel')" @click="editing = !editing">
        {{ editing ? $t('common.cancel') : $t('search.change') }}
      </UiButton>
    </div>
    <div v-if="editing && ends" class="card mt-3 p-4">
      <SearchForm :initial="{ trip, ...ends }" @search="search" />
    </div>
  </div>
</template>
