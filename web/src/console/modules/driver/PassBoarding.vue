<script setup lang="ts">
// A pass that boards without a reservation: the driver picks where its holder gets off, and sees what became of the ride.
import { computed, ref } from 'vue'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { BoardingTicket, DriverDeparture } from '../gate/api'
import { freePlaces, passRideId, ridesLeft, type ListedPass } from '../gate/listedPass'
import { useOfflineStore } from '../gate/offlineStore'
import { useGateText } from '../gate/useGateText'

const { run, stopIndex, pass, barcode } = defineProps<{ run: DriverDeparture; stopIndex: number; pass: ListedPass; barcode: string }>()

const text = useGateText()
const offline = useOfflineStore()
const isChosen = ref(false)
const isUnsaved = ref(false)

const origin = computed(() => run.stops[stopIndex]!)
const ride = computed(() => offline.scans.find(({ ticket, state }) => ticket.ticket_id === passRideId(pass, run) && (isChosen.value || !state)))
const hasRide = computed(() => offline.lists.some((list) => list.departure.id === run.departure_id && ridesLeft(pass, list, offline.admitted) > 0))
const destinations = computed(() =>
  (origin.value.boards && pass.boards.includes(stopIndex) ? pass.alights : [])
    .filter((to) => to > stopIndex && run.stops[to]?.alights)
    .map((to) => ({ to, name: placeName(run.stops[to]!.station), free: freePlaces(pass, run, offline.admitted, stopIndex, to) })),
)

async function admit(to: number) {
  const [start, end] = [origin.value.station, run.stops[to]!.station]
  const ticket: BoardingTicket = {
    ticket_id: passRideId(pass, run), pass_id: pass.pass_id, departure_id: run.departure_id, service: run.service, departs_at: origin.value.scheduled_at,
    from: start, to: end, class: pass.class, name: '', name_en: '', passenger_type: 'adult', place: 'standing', coach: '', seat: '', checked_in: true,
  }
  try {
    isChosen.value = true
    await offline.admitPass(ticket, { from: stopIndex, to }, { barcode, from: start.code, to: end.code, class: pass.class })
  } catch (error) {
    console.error(error)
    isUnsaved.value = true
  }
}
</script>

<template>
  <div role="status" class="space-y-2" data-pass-boarding>
    <UiNotice v-if="ride?.conflict" tone="danger" class="text-lg">{{ text.conflict(ride.conflict) }}</UiNotice>
    <UiNotice v-else-if="ride && !isChosen" tone="danger" class="text-lg">{{ $t('c.driver.pass.boardedBefore', { time: text.time(ride.seenAt) }) }}</UiNotice>
    <div v-else-if="ride" class="space-y-1 rounded-[10px] bg-[#12683f] p-4 text-xl text-[#fff]">
      <p class="text-4xl font-bold">{{ $t('c.driver.pass.boarded') }}</p>
      <p>{{ text.route(ride.ticket) }}</p>
      <p>{{ ride.unsent ? $t('c.driver.pass.toBeSent') : text.place(ride.ticket) }}</p>
    </div>
    <UiNotice v-else-if="!hasRide" tone="danger" class="text-lg">{{ $t('c.driver.pass.usedUp') }}</UiNotice>
    <template v-else>
      <UiNotice v-if="!destinations.length" tone="danger" class="text-lg">{{ $t('c.driver.pass.notFromHere', { stop: placeName(origin.station) }) }}</UiNotice>
      <p v-else class="text-xl font-semibold">{{ $t('c.driver.pass.whereTo', { stop: placeName(origin.station) }) }}</p>
      <UiButton v-for="{ to, name, free } in destinations" :key="to" variant="primary" class="min-h-14 w-full text-lg" :disabled="!free" @click="admit(to)">
        {{ name }} · {{ free ? $t('c.driver.pass.free', { count: free }) : $t('c.driver.pass.full') }}
      </UiButton>
      <UiNotice v-if="isUnsaved" tone="danger">{{ $t('c.driver.notSaved') }}</UiNotice>
      <slot />
    </template>
  </div>
</template>
