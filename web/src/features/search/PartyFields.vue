<script setup lang="ts">
// The numbers of adults, children and lap infants, and each child's age. Only parties that fit into one order can be selected.
import { computed } from 'vue'
import type { Settings } from '@/api/types'
import UiSelect from '@/ui/UiSelect.vue'
import { adultsMin, noAge, oldestChild, seatsOf, sellsChildTickets, type SearchParty } from './party'

const { settings } = defineProps<{ settings: Settings; submitted: boolean }>()
const party = defineModel<SearchParty>({ required: true })

const room = computed(() => settings.passengers_max - seatsOf(party.value) - party.value.infants)
const range = (first: number, last: number): { value: string; text: string }[] =>
  Array.from({ length: last - first + 1 }, (_, index) => ({ value: String(first + index), text: String(first + index) }))

const set = (change: Partial<SearchParty>): void => void (party.value = { ...party.value, ...change })
const setChildren = (length: number): void => set({ childAges: Array.from({ length }, (_, index) => party.value.childAges[index] ?? noAge) })
const setAge = (index: number, age: number): void => set({ childAges: party.value.childAges.map((known, at) => (at === index ? age : known)) })
</script>

<template>
  <div role="group" :aria-label="$t('search.passengers')" class="space-y-3 rounded-[10px] border border-line p-3">
    <div class="grid max-w-xl grid-cols-3 items-end gap-3">
      <UiSelect
        :model-value="String(party.adults)"
        :label="$t('party.adults')"
        :options="range(Math.max(party.infants, adultsMin(party, settings)), party.adults + room)"
        @update:model-value="set({ adults: Number($event) })"
      />
      <UiSelect
        v-if="sellsChildTickets(settings)"
        :model-value="String(party.childAges.length)"
        :label="$t('party.children')"
        :options="range(party.adults ? 0 : 1, party.childAges.length + room)"
        @update:model-value="setChildren(Number($event))"
      />
      <UiSelect
        :model-value="String(party.infants)"
        :label="$t('party.infants')"
        :options="range(0, Math.min(party.adults, party.infants + room))"
        @update:model-value="set({ infants: Number($event) })"
      />
    </div>
    <div v-if="party.childAges.length" class="grid max-w-xl grid-cols-2 gap-3 sm:grid-cols-3">
      <UiSelect
        v-for="(age, index) in party.childAges"
        :key="index"
        :model-value="String(age)"
        :label="$t('party.age', { n: index + 1 })"
        :options="[{ value: String(noAge), text: $t('party.select') }, ...range(0, oldestChild)]"
        :error="submitted && age === noAge ? $t('party.ageMissing') : undefined"
        :hint="age >= settings.child_age_limit ? $t('party.adultFare') : undefined"
        @update:model-value="setAge(index, Number($event))"
      />
    </div>
    <p class="text-sm text-muted">{{ $t(sellsChildTickets(settings) ? 'party.rules' : 'party.lapRule', { child: settings.child_age_limit, lap: settings.lap_age_limit }) }}</p>
    <p v-if="room <= 0" role="status" class="text-sm text-muted">{{ $t('passenger.limit', { count: settings.passengers_max }) }}</p>
  </div>
</template>
