<script setup lang="ts">
// Other trains between the same stations, to add to a waitlist request.
import { computed, ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { ClassOffer, Journey, Leg } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { useLoad } from '@/composables/useLoad'
import { isSold } from '@/features/journey/legOffers'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { addDays, clockTime, dayOf, daysBetween, dayText, duration, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useDraftStore } from '@/stores/draft'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { openCutOffs } from './cutOffs'
import type { WaitlistRequest } from './useWaitlistRequest'
import { optionKey } from './waitlistOptions'

const { request, first } = defineProps<{ request: WaitlistRequest; first: Leg }>()
const emit = defineEmits<{ close: [] }>()

const draft = useDraftStore()
const store = useSettingsStore()
const className = useClassName()
const date = ref(dayOf(first.departs_at))
const limits = computed(() => store.settings?.waitlist)
const dates = computed(() => {
  const { first_date = date.value, last_date = date.value } = store.settings ?? {}
  return Array.from({ length: daysBetween(first_date, last_date) + 1 }, (_, n) => addDays(first_date, n)).map((value) => ({ value, text: dayText(value, 'long') }))
})

const { data, problem, pending, load } = useLoad((signal) => api.journeys({ from: first.from.code, to: first.to.code, date: date.value }, signal))
watch(date, load, { immediate: true })

const isOpen = (leg: Leg): boolean => isSold(leg) && !leg.on_sale_at && openCutOffs(limits.value?.cut_off_minutes ?? [], [leg.departs_at]).length > 0
const trains = computed(() =>
  (data.value ?? []).flatMap((journey) => journey.legs.filter(isOpen).map((leg) => ({ journey, leg, offers: journey.classes.filter(({ price }) => price) }))),
)
const isLocked = (leg: Leg, offer: ClassOffer): boolean =>
  request.has({ leg, offer }) ? request.options.findIndex((option) => optionKey(option) === optionKey({ leg, offer })) === 0 : !request.canAdd({ leg, offer })

function book(journey: Journey, offer: ClassOffer): void {
  emit('close')
  draft.choose(journey, [offer.class])
}
</script>

<template>
  <UiDialog :heading="$t('waitlist.add')" wide @close="$emit('close')">
    <UiSelect v-model="date" :label="$t('waitlist.date')" :options="dates" class="mb-3 max-w-xs" />
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="pending" :label="$t('common.loading')" :rows="2" />
    <p v-else-if="!trains.length" role="status" class="py-6 text-muted">{{ $t('waitlist.noTrains') }}</p>
    <div v-else class="divide-y divide-line">
      <div v-for="{ journey, leg, offers } in trains" :key="leg.departure_id" role="group" :aria-label="serviceTitle(leg)" class="py-3">
        <p class="flex flex-wrap items-baseline gap-x-3">
          <span class="text-lg font-semibold">{{ clockTime(leg.departs_at) }} – {{ clockTime(leg.arrives_at) }}</span>
          <span class="font-medium">{{ serviceTitle(leg) }}</span>
          <span class="text-sm text-muted">{{ placeName(leg.from) }} → {{ placeName(leg.to) }} · {{ duration(leg.duration_minutes) }}</span>
        </p>
        <div class="mt-2 grid gap-2 sm:grid-cols-2 md:grid-cols-3">
          <template v-for="offer in offers" :key="offer.class">
            <button
              v-if="offer.available >= draft.seatsNeeded && !request.has({ leg, offer })"
              type="button"
              class="flex min-h-11 scroll-mb-32 flex-wrap items-center justify-between gap-x-3 rounded-[10px] border border-line px-3 text-start hover:border-rail"
              @click="book(journey, offer)"
            >
              <span>{{ className(offer) }} {{ offer.price && money(offer.price) }}</span>
              <span class="text-sm font-medium text-rail">{{ $t('waitlist.bookInstead') }}</span>
            </button>
            <label v-else class="flex min-h-11 items-center gap-3 rounded-[10px] border border-line-strong px-3 has-checked:border-rail has-checked:bg-rail-soft has-enabled:cursor-pointer has-disabled:text-muted">
              <input
                type="checkbox"
                class="size-5 shrink-0 scroll-mb-32 accent-rail"
                :checked="request.has({ leg, offer })"
                :disabled="isLocked(leg, offer)"
                @change="request.toggle({ leg, offer })"
                @keydown.enter.prevent="request.toggle({ leg, offer })"
              />
              {{ className(offer) }} {{ offer.price && money(offer.price) }}
            </label>
          </template>
        </div>
      </div>
    </div>
    <div class="sticky bottom-0 -mx-6 -mb-6 flex items-center justify-between gap-4 border-t border-line bg-card px-6 py-3">
      <p role="status" class="text-sm text-muted">
        {{ $t('waitlist.limits', { count: request.options.length, options: limits?.wishes_max, services: limits?.services_max, dates: limits?.dates_max }) }}
      </p>
      <UiButton variant="primary" @click="$emit('close')">{{ $t('waitlist.done') }}</UiButton>
    </div>
  </UiDialog>
</template>
