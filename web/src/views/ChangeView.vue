<script setup lang="ts">
// The change page. Its address names a `ticket` or a `journey` of the booking.
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Order } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import ChangeForm from '@/features/change/ChangeForm.vue'
import { changeableLegs } from '@/features/change/changeScope'
import { ticketIdsOf } from '@/features/itinerary/bookingTickets'
import { useOrderStore } from '@/stores/orders'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { id } = defineProps<{ id: string }>()

const route = useRoute()
const router = useRouter()
const orders = useOrderStore()
const store = useSettingsStore()

const { data: booking, problem, load } = useLoad(() => orders.loadBooking(id))
void load()

const pressed = computed(() => route.query['ticket']?.toString())
const journey = computed(() => {
  const named = pressed.value ?? route.query['journey']?.toString()
  const loaded = booking.value
  return loaded?.journeys.find((each) => (!named || ticketIdsOf(each).includes(named)) && changeableLegs(loaded, each, pressed.value).length)
})

function showBooking({ booking_id, status }: Order): void {
  void router.replace({ name: 'order', params: { id: booking_id }, state: { changed: status === 'TICKETED' } })
}
</script>

<template>
  <div class="space-y-5">
    <RouterLink
      :to="{ name: 'order', params: { id } }"
      class="-ms-1 -mt-3 mb-0 inline-flex min-h-11 items-center px-1 text-rail underline-offset-4 hover:underline"
    >
      ‹ {{ $t('order.heading') }}
    </RouterLink>
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('change.heading') }}</h1>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="!booking || !store.settings" :label="$t('common.loading')" />
    <ChangeForm v-else-if="journey" :key="journey.journey_id" :booking="booking" :journey="journey" :pressed="pressed" :settings="store.settings" @changed="showBooking" />
    <UiEmpty v-else :heading="$t('order.empty')" :text="$t('order.emptyText')" />
  </div>
</template>
