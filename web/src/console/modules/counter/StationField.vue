<script setup lang="ts">
// The shop's station box for fast typing: Enter accepts it and moves on.
import { computed, useTemplateRef } from 'vue'
import type { Station } from '@/api/types'
import StationBox from '@/features/station/StationBox.vue'
import { useLoadWait } from './typeAhead'
import { isPlainEnter } from './useShortcuts'

defineProps<{ label: string }>()
const emit = defineEmits<{ next: [] }>()
const station = defineModel<Station | undefined>({ required: true })
const root = useTemplateRef('root')
const box = useTemplateRef('box')
const afterOptions = useLoadWait(() => box.value?.isSearching === true)
let isTouched = false

function type() {
  isTouched = true
  station.value = undefined // so that no train to the previous station can be chosen meanwhile
}

function moveLater(event: KeyboardEvent): void {
  event.preventDefault()
  event.stopPropagation()
  afterOptions(() => {
    box.value?.move(event, event.key === 'ArrowDown' ? 1 : -1)
    return box.value?.hasOptions === true
  })
}

function press(event: KeyboardEvent) {
  if (event.key.startsWith('Arrow')) isTouched = true
  if (['ArrowDown', 'ArrowUp'].includes(event.key) && !event.isComposing && box.value?.isSearching) moveLater(event)
  if (!isPlainEnter(event)) return
  event.preventDefault()
  // The box would replace an untouched station with its first suggestion.
  if (!isTouched) event.stopPropagation()
  if (!isTouched && station.value) emit('next')
}

defineExpose({ focus: () => root.value?.querySelector('input')?.focus(), isSettling: computed(() => box.value?.isSettling) })
</script>

<template>
  <div
    ref="root"
    class="min-w-0 [&_input]:text-base"
    @focusin="isTouched = false"
    @input="type"
    @keydown.capture="press"
    @keydown="isPlainEnter($event) && $emit('next')"
  >
    <StationBox ref="box" v-model="station" :label="label" />
  </div>
</template>
