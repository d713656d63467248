<script setup lang="ts">
// Journeys in rows and their classes as radio buttons. The arrows move in both directions, and typing a
// train number jumps to it.
import { nextTick, useId, useTemplateRef } from 'vue'
import { useClassName } from '@/composables/useClassName'
import { serviceTitle } from '@/features/journey/serviceTitle'
import LegState from '@/features/journey/LegState.vue'
import { clockTime, dayShift, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { cheapestOf, hasRoom, type Offer, type TrainOffers } from './offer'
import { isPlainEnter } from './useShortcuts'

const props = defineProps<{ trains: TrainOffers[]; startClass?: string }>()
const emit = defineEmits<{ next: [] }>()
const chosen = defineModel<Offer | undefined>({ required: true })
const className = useClassName()
const group = useId()
const root = useTemplateRef('root')
const typingPauseMs = 1_000
let typed = { text: '', at: 0 }

async function choose(offer: Offer | undefined) {
  if (!offer) return
  chosen.value = offer
  await nextTick()
  root.value?.querySelector<HTMLElement>('input:checked')?.focus()
}

const sameClassIn = (train: TrainOffers | undefined) =>
  train?.offers.find(({ place }) => place.class === (chosen.value?.place.class ?? props.startClass)) ?? (train && cheapestOf(train)) ?? train?.offers[0]

function jumpTo(event: KeyboardEvent) {
  typed = { text: (event.timeStamp - typed.at < typingPauseMs ? typed.text : '') + event.key.toUpperCase(), at: event.timeStamp }
  const having = (fits: (number: string) => boolean) => props.trains.find(({ legs }) => legs.flatMap((leg) => [serviceTitle(leg), leg.service, ...leg.numbers]).some((number) => fits(number.toUpperCase())))
  void choose(sameClassIn(having((number) => number === typed.text) ?? having((number) => number.startsWith(typed.text))))
}

function press(event: KeyboardEvent) {
  if (event.altKey || event.ctrlKey || event.metaKey) return
  const row = props.trains.findIndex(({ offers }) => offers.some(({ id }) => id === chosen.value?.id))
  const offers = props.trains[row]?.offers ?? []
  const column = offers.findIndex(({ id }) => id === chosen.value?.id)
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') void choose(sameClassIn(props.trains[row + (event.key === 'ArrowDown' ? 1 : -1)]))
  else if (event.key === 'ArrowRight' || event.key === 'ArrowLeft') void choose(offers[column + (event.key === 'ArrowRight' ? 1 : -1)])
  else if (/^[a-z\d]$/i.test(event.key)) jumpTo(event)
  else if (event.key !== 'Enter') return
  event.preventDefault()
  if (isPlainEnter(event)) void (chosen.value ? emit('next') : focus())
}

const focus = () => choose(chosen.value ?? sameClassIn(props.trains.find(cheapestOf) ?? props.trains[0]))

defineExpose({ focus })
</script>

<template>
  <div ref="root" role="radiogroup" :aria-label="$t('c.counter.trainAndClass')" class="relative max-h-[19rem] scroll-py-3 divide-y divide-line overflow-y-auto rounded-lg border border-line" @keydown="press">
    <div v-for="{ legs, offers } in trains" :key="offers[0]?.id" class="flex flex-wrap items-center gap-x-4 gap-y-1.5 px-3 py-1.5 has-checked:bg-paper">
      <div v-for="leg in legs" :key="leg.departure_id" class="w-56 min-w-0">
        <p class="flex items-baseline gap-3">
          <span class="min-w-14 font-semibold wrap-anywhere">{{ serviceTitle(leg) }}</span>
          <span class="whitespace-nowrap tabular-nums">
            {{ clockTime(leg.departs_at) }}<sup v-if="dayShift(legs[0]!.departs_at, leg.departs_at)">+{{ dayShift(legs[0]!.departs_at, leg.departs_at) }}</sup>
            – {{ clockTime(leg.arrives_at) }}<sup v-if="dayShift(legs[0]!.departs_at, leg.arrives_at)">+{{ dayShift(legs[0]!.departs_at, leg.arrives_at) }}</sup>
          </span>
        </p>
        <p class="truncate text-sm text-muted">{{ placeName(leg.from) }} → {{ placeName(leg.to) }}</p>
        <LegState :leg="leg" />
      </div>
      <div class="flex flex-1 basis-72 flex-wrap gap-1.5">
        <label
          v-for="offer in offers"
          :key="offer.id"
          class="relative w-36 cursor-pointer rounded-lg border border-line-strong bg-white px-2.5 py-1 has-checked:border-rail has-checked:bg-rail-soft has-checked:ring-1 has-checked:ring-rail has-focus:outline-2 has-focus:outline-offset-2 has-focus:outline-rail"
        >
          <input type="radio" class="absolute inset-0 size-full cursor-pointer opacity-0" :name="group" :checked="offer.id === chosen?.id" @change="chosen = offer" />
          <span v-for="leg in legs" :key="leg.departure_id" class="sr-only">{{ serviceTitle(leg) }} {{ clockTime(leg.departs_at) }}</span>
          <span class="block truncate text-sm">{{ className(offer.place) }}</span>
          <span class="flex items-baseline justify-between gap-2">
            <span class="font-semibold">{{ offer.place.price && money(offer.place.price) }}</span>
            <span v-if="offer.place.available" class="text-sm text-muted">{{ $t('c.counter.left', { n: offer.place.available }) }}</span>
            <span v-else class="text-sm text-warn">{{ $t(hasRoom(offer) ? 'c.counter.standing' : 'c.counter.soldOut') }}</span>
          </span>
        </label>
      </div>
    </div>
  </div>
</template>
