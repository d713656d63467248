<script setup lang="ts">
// The routes that the whole party of a disrupted journey can take instead. The slot offers ways around a refusal.
import { computed, ref, shallowRef, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Alternative, BookingJourney } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { refusalText } from '@/features/itinerary/refusalText'
import RouteOption from '@/features/itinerary/RouteOption.vue'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import ChangeDialog from './ChangeDialog.vue'
import { legsOfAlternative } from './newRoute'

const { bookingId, journey } = defineProps<{ bookingId: string; journey: BookingJourney }>()

const shownCount = ref(2)
const picked = shallowRef<Alternative>()
const { data: found, problem, load } = useLoad((signal) => api.alternatives(bookingId, journey.journey_id, signal))
const seatCount = computed(() => journey.passengers.filter(({ on_lap }) => !on_lap).length)

// Each poll makes a new journey object. Only a real change is worth planning again.
watch(() => JSON.stringify([journey.legs, journey.remedies?.first_open_leg]), load, { immediate: true })

// The route may have been refused because it has sold out or left.
function goBack(): void {
  picked.value = undefined
  void load()
}
</script>

<template>
  <div class="space-y-3">
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="!found" :label="$t('common.loading')" :rows="1" />
    <template v-else>
      <RouteOption v-for="(route, index) in found.alternatives.slice(0, shownCount)" :key="index" :route="route" :journey="journey">
        <UiButton :variant="index ? 'plain' : 'primary'" @click="picked = route">{{ $t('remedy.take') }}</UiButton>
      </RouteOption>
      <UiButton v-if="found.alternatives.length > shownCount" class="w-full" @click="shownCount = Infinity">{{ $t('remedy.moreRoutes') }}</UiButton>
      <p v-if="!found.alternatives.length">{{ found.refusal ? refusalText(found.refusal, journey) : $t('remedy.noRoutes') }}</p>
      <slot :refusal="found.refusal?.code" />
    </template>
    <ChangeDialog
      v-if="picked"
      :booking-id="bookingId"
      :ticket-ids="picked.change.ticket_ids"
      :legs="legsOfAlternative(picked)"
      :seat-count="seatCount"
      @changed="picked = undefined"
      @close="goBack"
    />
  </div>
</template>
