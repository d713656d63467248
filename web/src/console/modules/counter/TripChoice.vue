<script setup lang="ts">
// A trip of a sale: the departure and class, and then the fare where there is a choice.
import { computed, nextTick, useTemplateRef, watch } from 'vue'
import type { Product, Station } from '@/api/types'
import FarePicker from '@/features/product/FarePicker.vue'
import { fareChoiceOf, type Offer } from './offer'
import TripPicker from './TripPicker.vue'
import { isPlainEnter } from './useShortcuts'

const props = defineProps<{ start?: { from?: Station; to?: Station; date?: string }; products: readonly Product[]; passengerTypes: string[] }>()
const emit = defineEmits<{ next: [] }>()
const offer = defineModel<Offer | undefined>('offer', { required: true })
// Empty while there is no choice.
const fare = defineModel<string>('fare', { required: true })

const picker = useTemplateRef('picker')
const choice = useTemplateRef('choice')
const fares = computed(() => fareChoiceOf(offer.value))

watch([fares, () => props.products], () => {
  if (fares.value.some(({ code }) => code === fare.value)) return
  const usual = props.products.find((product) => product.default)?.code
  fare.value = (fares.value.find(({ code }) => code === usual) ?? fares.value[0])?.code ?? ''
})

async function toFares() {
  if (!fares.value.length) return emit('next')
  await nextTick()
  choice.value?.querySelector<HTMLElement>('input:checked')?.focus()
}

function press(event: KeyboardEvent) {
  event.preventDefault()
  if (isPlainEnter(event)) emit('next')
}

defineExpose({ picker })
</script>

<template>
  <TripPicker ref="picker" v-model="offer" :start="start" @next="toFares" />
  <div v-if="fares.length" ref="choice" class="mt-3" @keydown.enter="press">
    <FarePicker v-model="fare" :offers="fares" :products="products" :passengers="passengerTypes.length" :passenger-types="passengerTypes" />
  </div>
</template>
