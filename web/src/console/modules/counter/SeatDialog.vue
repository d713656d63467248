<script setup lang="ts">
// The seat maps of a sale. The focus moves on when a ride has a seat for everybody. Render it with v-if.
import { onMounted, useTemplateRef, type ComponentPublicInstance } from 'vue'
import type { SeatChoice } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import KeyHint from './KeyHint.vue'
import type { Ride } from './offer'
import { useLoadWait } from './typeAhead'
import { ignoreHeldEnter } from './useShortcuts'

const { wanted } = defineProps<{ rides: readonly Ride[]; wanted: number; hasFee: boolean }>()
const emit = defineEmits<{ close: [] }>()
// By the ride's id. A ride without any gets its seats assigned.
const seats = defineModel<Record<string, SeatChoice[]>>({ required: true })

const root = useTemplateRef('root')
const done = useTemplateRef<ComponentPublicInstance>('done')
const seatOn = (index: number) => root.value?.children[index]?.querySelector<HTMLElement>('[data-seat][tabindex="0"]')

const pickers = useTemplateRef<{ pending: boolean }[]>('pickers')
const afterMaps = useLoadWait(() => pickers.value?.some(({ pending }) => pending) ?? true)
onMounted(() =>
  afterMaps(() => {
    seatOn(0)?.focus()
    return Boolean(seatOn(0))
  }),
)

function pick({ id }: Ride, index: number, picks: SeatChoice[]) {
  seats.value = { ...seats.value, [id]: picks }
  if (picks.length === wanted) (seatOn(index + 1) ?? done.value?.$el)?.focus()
}

function clear() {
  seats.value = {}
  emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('c.counter.seats.choose')" wide @close="emit('close')">
    <p v-if="hasFee" class="mb-3 text-muted">{{ $t('c.counter.seats.fee') }}</p>
    <div ref="root" class="space-y-4" @keydown="ignoreHeldEnter">
      <section v-for="(ride, index) in rides" :key="ride.id">
        <h3 class="mb-2 font-semibold">{{ serviceTitle(ride.leg) }} · {{ placeName(ride.leg.from) }} → {{ placeName(ride.leg.to) }}</h3>
        <SeatPicker ref="pickers" :model-value="seats[ride.id] ?? []" :leg="ride.leg" :class-code="ride.place.class" :wanted="wanted" version="" @update:model-value="pick(ride, index, $event)" />
      </section>
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton @click="clear">{{ $t('c.counter.seats.any') }}</UiButton>
        <UiButton ref="done" variant="primary" @click="emit('close')">{{ $t('c.counter.done') }} <KeyHint name="Enter" /></UiButton>
      </div>
    </div>
  </UiDialog>
</template>
