<script setup lang="ts">
// Two selects for a part of the route that is served.
import { computed } from 'vue'
import UiSelect from '@/ui/UiSelect.vue'
import type { BoardStop } from './api'
import { servedRange, stopOptions, type StopRange } from './stops'

const { stops } = defineProps<{ stops: BoardStop[]; fromLabel: string; toLabel: string }>()
const range = defineModel<StopRange>({ required: true })

const firstStops = computed(() => stopOptions(stops).filter(({ value }) => Number(value) < servedRange(stops).to))
const from = computed({
  get: () => String(range.value.from),
  set(index) {
    const ends = stopOptions(stops, Number(index)).map(({ value }) => Number(value))
    range.value = { from: Number(index), to: ends.includes(range.value.to) ? range.value.to : Math.max(...ends) }
  },
})
const to = computed({ get: () => String(range.value.to), set: (index) => (range.value = { ...range.value, to: Number(index) }) })
</script>

<template>
  <div class="grid grid-cols-2 gap-3">
    <UiSelect v-model="from" :label="fromLabel" :options="firstStops" />
    <UiSelect v-model="to" :label="toLabel" :options="stopOptions(stops, range.from)" />
  </div>
</template>
