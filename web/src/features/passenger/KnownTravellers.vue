<script setup lang="ts">
import { shallowRef } from 'vue'
import { api } from '@/api/endpoints'
import type { NewPassenger } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { blankPassenger } from '@/stores/draft'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { defaultDocument } from './defaultDocument'
import { isBlank, isSamePerson, personKey } from './passengerRules'
import { typeName } from './passengerTypes'
import { isProvisional } from './provisionalNames'

// The account's saved passengers, as toggles.
const { max } = defineProps<{ max: number }>()
const passengers = defineModel<NewPassenger[]>({ required: true })

const known = shallowRef<NewPassenger[]>()
const { run: load, pending, problem } = useAsyncAction(async () => {
  const all = await api.travellers()
  known.value = all
    .filter(({ name }) => !isProvisional(name))
    .map(({ name, document_type, document_number, type }) => ({ name, document_type: document_type ?? defaultDocument(), document_number, type }))
    .sort((one, other) => one.name.localeCompare(other.name))
})

const isChosen = (who: NewPassenger) => passengers.value.some((each) => isSamePerson(each, who))
const isFull = () => passengers.value.length >= max && !passengers.value.some(isBlank)

function toggle(who: NewPassenger) {
  if (isChosen(who)) {
    const others = passengers.value.filter((each) => !isSamePerson(each, who))
    passengers.value = others.length ? others : [blankPassenger()]
    return
  }
  // A search leaves a blank form for each adult, child and infant.
  const fitting = passengers.value.findIndex((each) => isBlank(each) && (each.type === 'child') === (who.type === 'child'))
  const free = fitting < 0 ? passengers.value.findIndex(isBlank) : fitting
  const filled = passengers.value[fitting]?.on_lap ? { ...who, on_lap: true } : who
  passengers.value = free < 0 ? [...passengers.value, who] : passengers.value.map((each, index) => (index === free ? { ...filled, extraCounts: each.extraCounts } : each))
}
</script>

<template>
  <div>
    <UiButton v-if="!known" :pending="pending" @click="load()">{{ $t('passenger.known') }}</UiButton>
    <p v-else-if="!known.length" role="status" class="text-sm text-muted">{{ $t('passenger.knownNone') }}</p>
    <div v-else role="group" :aria-label="$t('passenger.known')" class="flex max-h-60 flex-wrap gap-2 overflow-y-auto">
      <UiChip
        v-for="who in known" :key="personKey(who)" :pressed="isChosen(who)" :disabled="!isChosen(who) && isFull()"
        class="max-w-full" @click="toggle(who)"
      >
        <span class="truncate">{{ who.name }}</span>
        <span class="ms-2 text-sm text-muted">{{ who.document_number ? `…${who.document_number.slice(-4)}` : typeName(who.type) }}</span>
      </UiChip>
    </div>
    <UiProblem :problem="problem" class="mt-3" />
  </div>
</template>
