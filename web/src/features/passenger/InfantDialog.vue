<script setup lang="ts">
// Adds an infant on the lap of one of the booking's adults, for the journeys that are still ahead.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking, NewPassenger, Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { isBroken, orderIdOf } from '@/features/itinerary/bookingTickets'
import { placeName } from '@/i18n/placeName'
import { blankPassenger } from '@/stores/draft'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { freeLaps } from './freeLaps'
import PassengerForm from './PassengerForm.vue'
import { passengerBody, passengerErrors, passengerField, type PassengerErrors } from './passengerRules'

const { booking, send } = defineProps<{ booking: Booking; send: (orderId: string, infant: Schemas['NewInfant'], key: string) => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
// Read once: the booking changes with each order that is done.
const laps = freeLaps(booking)
// A second infant is likely on another lap.
const adult = ref(String(Math.min(laps[0]?.journeys[0]?.journey.passengers.filter(({ on_lap }) => on_lap).length ?? 0, laps.length - 1)))
const infant = ref<NewPassenger>({ ...blankPassenger(), type: 'child' })
const errors = ref<PassengerErrors>({})
// If one order fails, only it and those after it are tried again.
const doneOrders = ref<string[]>([])
const offered = computed(() => laps[Number(adult.value)]?.journeys ?? [])
// An infant who has tickets for one direction can get the other.
const lacking = computed(() => offered.value.filter(({ journey }) => !journey.passengers.some(({ name, on_lap }) => on_lap && name === infant.value.name.trim())))
const journeys = computed(() => (lacking.value.length ? lacking.value : offered.value))
const tickets = computed(() => journeys.value.flatMap((each) => each.tickets).filter((ticket) => !doneOrders.value.includes(orderIdOf(ticket))))
const key = useIdempotencyKey()

const { run: add, pending, problem } = useAsyncAction(async () => {
  while (tickets.value[0]) {
    const order = orderIdOf(tickets.value[0])
    const body = { ticket_ids: tickets.value.filter((ticket) => orderIdOf(ticket) === order).map(({ ticket_id }) => ticket_id), passenger: passengerBody(infant.value) }
    await send(order, body, key.keyFor(body))
    doneOrders.value.push(order)
  }
  emit('close')
})
const isAtField = computed(() => problem.value?.code !== 'duplicate_passenger' && passengerField(problem.value?.field))

async function confirm(): Promise<void> {
  errors.value = passengerErrors([infant.value])[0] ?? {}
  if (!Object.keys(errors.value).length) await add()
}
</script>

<template>
  <UiDialog :heading="t('infant.add')" @close="$emit('close')">
    <form class="space-y-3" novalidate @submit.prevent="confirm">
      <p class="text-muted">{{ t('infant.text') }}</p>
      <div :inert="doneOrders.length > 0" class="space-y-3">
        <PassengerForm v-model="infant" :n="1" :heading="t('infant.heading')" has-fixed-type :errors="errors" :problem="isAtField ? problem : undefined" />
        <UiSelect v-if="laps.length > 1" v-model="adult" :label="t('infant.adult')" :options="laps.map(({ name }, index) => ({ value: String(index), text: name }))" />
      </div>
      <ul class="list-inside list-disc font-medium">
        <li v-for="{ journey } in journeys" :key="journey.journey_id">{{ placeName(journey.from) }} → {{ placeName(journey.to) }}</li>
      </ul>
      <p v-if="booking.journeys.some((each) => each.progress !== 'not_begun' || isBroken(each))" class="text-sm text-warn">{{ t('infant.notAll') }}</p>
      <p v-if="doneOrders.length && problem" role="status" class="font-medium text-warn">{{ t('infant.partlyDone') }}</p>
      <p v-if="problem?.code === 'duplicate_passenger'" role="alert" class="font-medium text-danger">{{ t('infant.duplicate') }}</p>
      <UiProblem v-else-if="!isAtField" :problem="problem" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ t('common.back') }}</UiButton>
        <UiButton type="submit" variant="primary" :pending="pending">{{ t('infant.confirm') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
