<script setup lang="ts">
// A block of compartments with berths.
import { computed } from 'vue'
import { compartments } from '@/features/seat/coachPlan'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'
import type { Block } from '../types'
import { useOptions } from '../useOptions'
import { placesOf, rowsMax } from './layout'

const block = defineModel<Block>({ required: true })

const options = useOptions()
const usualStacks = options('berths', ['L', 'LU', 'LMU'])
const stacks = computed(() => {
  const own = block.value.berths ?? ''
  return usualStacks.some(({ value }) => value === own) ? usualStacks : [...usualStacks, { value: own, text: own }]
})
const sides = computed({ get: () => (block.value.sides === 1 ? 'one' : 'two'), set: (next) => (block.value.sides = next === 'one' ? 1 : 2) })
const plan = computed(() => compartments({ number: '', type: '', seats: placesOf(block.value).map((place) => ({ ...place, status: 'free' })) }))
</script>

<template>
  <div class="grid items-start gap-x-6 gap-y-4 md:grid-cols-[17rem_minmax(0,1fr)]">
    <div class="grid grid-cols-2 gap-3">
      <slot />
      <SelectInput v-model="block.berths" class="col-span-2" :label="$t('c.pricing.seats.levels')" :options="stacks" />
      <NumberInput v-model="block.compartments" :label="$t('c.pricing.seats.compartments')" :min="1" :max="rowsMax" required />
      <SelectInput v-model="sides" :label="$t('c.pricing.seats.sides')" :options="options('sides', ['two', 'one'])" />
      <SelectInput v-model="block.numbering" class="col-span-2" :label="$t('c.pricing.seats.labels')" :options="options('numbering', ['side', 'berth'])" />
    </div>
    <ul class="flex flex-wrap gap-2" :aria-label="$t('c.pricing.seats.drawing')">
      <li v-for="{ row, sides: stacksHere } in plan" :key="row" class="flex gap-3 rounded-lg border-2 border-line-strong bg-paper p-1.5">
        <div v-for="(stack, side) in stacksHere" :key="side" class="space-y-1">
          <div v-for="berth in stack" :key="berth.column" class="w-12 rounded border border-rail bg-rail-soft text-center text-xs leading-6 text-rail-deep">{{ berth.label }}</div>
        </div>
      </li>
    </ul>
  </div>
</template>
