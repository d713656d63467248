<script setup lang="ts">
// The seat map of one train. A selected seat that someone else buys stays in the model until the passenger
// replaces it, so that an order cannot go out for a seat they have not seen.
import { computed, nextTick, provide, ref, useId, useTemplateRef, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { Leg, Seat, SeatChoice } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { nameOf } from '@/i18n/serverTexts'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import BerthGrid from './BerthGrid.vue'
import CoachStrip from './CoachStrip.vue'
import { hasBerths } from './coachPlan'
import { isFree, replacementSeats, sameSeat } from './replacementSeats'
import SeatGrid from './SeatGrid.vue'
import SeatLegend from './SeatLegend.vue'
import SeatTakenAlert from './SeatTakenAlert.vue'
import { seatMapMode, showsCoach } from './seatText'

// `version` changes whenever a seat may have been sold or released. `rejected`: the order was refused for a taken seat.
// `own` are held by the buyer's unpaid order, and so can be selected again. `holders` counts the passengers with an extra.
const { leg, classCode, wanted, version, rejected, own = [], holders } = defineProps<{
  leg: Pick<Leg, 'departure_id' | 'service' | 'from' | 'to' | 'mode'>; classCode: string; wanted: number; version: string; rejected?: boolean; own?: SeatChoice[]
  holders?: (extra: string) => number
}>()
const picks = defineModel<SeatChoice[]>({ required: true })

provide(seatMapMode, () => leg.mode)

const root = useTemplateRef<HTMLElement>('root')
const hintId = useId()
const coachNumber = ref('')
const { data: map, problem, pending, load } = useLoad(() =>
  api.seats(leg.departure_id, { from: leg.from.code, to: leg.to.code, class: classCode }),
)
const coaches = computed(() =>
  (map.value?.coaches ?? []).map((each) => ({
    ...each,
    seats: each.seats.map((seat): Seat => (own.some((held) => sameSeat(held, { coach: each.number, seat: seat.label })) ? { ...seat, status: 'free' } : seat)),
  })),
)
const coach = computed(() => coaches.value.find(({ number }) => number === coachNumber.value))
const lost = computed(() => (map.value ? picks.value.filter((pick) => !isFree(coaches.value, pick)) : []))
const remaining = computed(() => picks.value.filter((pick) => !lost.value.includes(pick)))
const replaced = computed(() => replacementSeats(coaches.value, picks.value))
const offered = computed(() => replaced.value?.filter((seat) => !picks.value.includes(seat)) ?? [])
const pickedHere = computed(() => new Set(remaining.value.filter((pick) => pick.coach === coachNumber.value).map((pick) => pick.seat)))
// The selected seats of an extra for which the party has no holder.
const notOwn = computed(() =>
  (coach.value?.seats ?? []).filter(({ label, kept_for }) => kept_for && pickedHere.value.has(label))
    .filter(({ kept_for: extra }, index, all) => holders && all.slice(0, index).filter((other) => other.kept_for!.code === extra!.code).length >= holders(extra!.code)),
)
// An extra whose holders would sit elsewhere, although one of its seats is free.
const passedOver = computed(() => {
  const kept = coaches.value.flatMap(({ number, seats }) => seats.flatMap(({ kept_for: extra, label, status }) =>
    extra && status === 'free' ? [{ extra, isPicked: picks.value.some((pick) => sameSeat(pick, { coach: number, seat: label })) }] : []))
  const lacksSeats = (code: string): boolean => kept.filter(({ extra, isPicked }) => isPicked && extra.code === code).length < (holders?.(code) ?? 0)
  return remaining.value.length === wanted ? kept.find(({ extra, isPicked }) => !isPicked && lacksSeats(extra.code))?.extra : undefined
})

watch(() => `${leg.departure_id} ${classCode} ${version}`, load, { immediate: true })
watch(() => rejected, (now) => now && load())
watch(coaches, (all) => {
  if (coach.value) return
  const withRoom = all.find(({ seats }) => seats.filter(({ status }) => status === 'free').length >= wanted)
  coachNumber.value = picks.value[0]?.coach ?? (withRoom ?? all[0])?.number ?? ''
})
watch(() => rejected && lost.value.length > 0, (needsAnswer) => needsAnswer && focus('[data-seat-offer]'))

async function focus(selector: string): Promise<void> {
  await nextTick()
  root.value?.querySelector<HTMLElement>(selector)?.focus()
}

// One more than wanted releases the seat picked first.
function toggle(seat: Seat): void {
  const choice = { coach: coachNumber.value, seat: seat.label }
  const others = remaining.value.filter((pick) => !sameSeat(pick, choice))
  picks.value = others.length < remaining.value.length ? others : [...others, choice].slice(-wanted)
}

function accept(): void {
  coachNumber.value = offered.value[0]?.coach ?? coachNumber.value
  picks.value = replaced.value ?? remaining.value
  void focus('[data-seat][aria-pressed=true]')
}

function decline(): void {
  picks.value = remaining.value
  void focus('[data-seat][tabindex="0"]')
}

defineExpose({ pending })
</script>

<template>
  <div ref="root" class="flex flex-col gap-3">
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-else-if="pending && !map" :label="$t('common.loading')" :rows="1" />
    <template v-if="map">
      <CoachStrip v-if="coaches.some(({ number }) => showsCoach(number, leg.mode))" v-model="coachNumber" :coaches="coaches" :picked-in="new Set(remaining.map((pick) => pick.coach))" />
      <div class="flex flex-wrap items-center justify-between gap-2">
        <SeatLegend :seats="coach?.seats" />
        <p class="font-medium" role="status">{{ $t('seat.picked', { picked: remaining.length, total: wanted }) }}</p>
      </div>
      <p v-for="{ label, kept_for } in notOwn" :key="label" role="alert" class="text-danger">{{ $t('seat.notOwn', { seat: label, extra: nameOf(kept_for!) }) }}</p>
      <p v-if="passedOver" role="status" class="text-warn">{{ $t('seat.passedOver', { extra: nameOf(passedOver) }) }}</p>
      <div v-if="coach" role="group" :aria-labelledby="hintId">
        <component :is="hasBerths(coach) ? BerthGrid : SeatGrid" :coach="coach" :picked="pickedHere" @toggle="toggle" />
        <p :id="hintId" class="mt-2 text-center text-sm text-muted pointer-coarse:sr-only">{{ $t('seat.keys') }}</p>
      </div>
      <SeatTakenAlert v-if="lost.length" :lost="lost" :offered="offered" :class-code="classCode" :service="serviceTitle(leg)" @accept="accept" @decline="decline" />
    </template>
  </div>
</template>
