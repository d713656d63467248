<script setup lang="ts">
// The days on which a pass holder takes the same rides again, and what became of each.
import { computed, reactive } from 'vue'
import type { NewPassenger, OrderCard } from '@/api/types'
import { useProblemText } from '@/composables/useProblemText'
import { productText as pt } from '@/features/product/productText'
import { usePlaceText } from '@/features/ticket/placeText'
import { addDays, clockTime, dayOf, dayText, weekdayIndex } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { ridesText } from './cardText'
import { ridesLeft } from './passRules'
import { useRepeatedRides, type DayResult, type Ride } from './useRepeatedRides'

const { rides, card, holder } = defineProps<{ rides: Ride[]; card: OrderCard; holder: NewPassenger }>()
defineEmits<{ close: [] }>()

const daysShown = 14
const workdays = 5

const problemText = useProblemText()
const placeText = usePlaceText()
const { today = '', last_date = '' } = useSettingsStore().settings ?? {}
const { results, reserve, pending } = useRepeatedRides(rides, () => holder)

const first = addDays([dayOf(rides[0]!.departs_at), today].sort()[1]!, 1)
const days = Array.from({ length: daysShown }, (_, index) => addDays(first, index)).filter((day) => day <= last_date && day <= (card.last_day ?? day))
const chosen = reactive(new Set(days.slice(0, 7).filter((day) => weekdayIndex(day) < workdays).slice(0, Math.floor(ridesLeft(card) / rides.length))))
const reserved = computed(() => days.filter((day) => results.get(day)?.kind === 'reserved'))
const open = computed(() => [...chosen].filter((day) => !reserved.value.includes(day)))
const cardNow = computed(() => ({ ...card, rides_used: (card.rides_used ?? 0) + reserved.value.length * rides.length }))

function resultText(result: DayResult): string {
  if (result.kind === 'reserved') return pt('week.reserved', { seats: result.order.tickets.map((ticket) => placeText(ticket)).join(' · ') })
  if (result.kind === 'noService') return pt('week.noService', { time: clockTime(result.ride.departs_at), from: placeName(result.ride.from) })
  return result.kind === 'notFree' ? pt('week.notFree') : problemText(result.problem)
}
</script>

<template>
  <UiDialog :heading="pt('week.heading')" @close="$emit('close')">
    <div class="space-y-3">
      <ul class="font-medium">
        <li v-for="ride in rides" :key="ride.ticket_id">{{ clockTime(ride.departs_at) }} {{ placeName(ride.from) }} → {{ placeName(ride.to) }}</li>
      </ul>
      <p class="text-sm text-muted">{{ ridesText(cardNow) }}</p>
      <UiNotice v-if="!days.length">{{ pt('week.noDays') }}</UiNotice>
      <ul class="divide-y divide-line" aria-live="polite">
        <li v-for="day in days" :key="day" :data-day="day" :data-result="results.get(day)?.kind">
          <label class="flex min-h-11 items-center gap-3">
            <input
              type="checkbox"
              class="size-5 accent-rail"
              :checked="chosen.has(day)"
              :disabled="pending || ['reserved', 'unanswered'].includes(results.get(day)?.kind ?? '')"
              @change="chosen.delete(day) || chosen.add(day)"
            />
            {{ dayText(day, 'long') }}
          </label>
          <template v-for="result in results.has(day) ? [results.get(day)!] : []" :key="result.kind">
            <RouterLink v-if="result.kind === 'reserved'" :to="{ name: 'order', params: { id: result.order.order_id } }" class="block ps-8 pb-2 text-sm text-rail underline underline-offset-4">
              {{ resultText(result) }}
            </RouterLink>
            <p v-else class="ps-8 pb-2 text-sm text-danger">{{ resultText(result) }}</p>
          </template>
        </li>
      </ul>
      <div class="sticky bottom-0 space-y-2 border-t border-line bg-card py-3">
        <p v-if="results.size && !pending" role="status" class="font-medium">{{ pt('week.summary', { done: reserved.length, all: chosen.size }) }}</p>
        <UiButton v-if="open.length" variant="primary" class="w-full" :pending="pending" @click="reserve(open)">{{ pt('week.reserve', { count: open.length }) }}</UiButton>
        <UiButton v-else class="w-full" @click="$emit('close')">{{ $t('common.close') }}</UiButton>
      </div>
    </div>
  </UiDialog>
</template>
