<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { Problem } from '@/api/problem'
import type { NewPassenger } from '@/api/types'
import { blankPassenger } from '@/stores/draft'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import { documentsRequired } from './defaultDocument'
import KnownTravellers from './KnownTravellers.vue'
import NameList from './NameList.vue'
import PassengerForm from './PassengerForm.vue'
import { isBlank, passengerField, type PassengerErrors } from './passengerRules'
import { provisionalName } from './provisionalNames'

defineProps<{ max: number; errors: readonly PassengerErrors[]; problem?: Problem }>()
const passengers = defineModel<NewPassenger[]>({ required: true })
const session = useSessionStore()
const settings = useSettingsStore()
const groupMin = 10
// A family knows its names.
const laterMin = 5
const list = useTemplateRef('list')

const set = (index: number, next: NewPassenger) =>
  (passengers.value = passengers.value.map((passenger, at) => (at === index ? next : passenger)))

// The pressed button may be gone afterwards, so the focus moves to a name.
async function replaceAll(next: NewPassenger[], focusIndex: number): Promise<void> {
  passengers.value = next
  await nextTick()
  list.value?.children[focusIndex]?.querySelector('input')?.focus()
}
const add = (): Promise<void> => replaceAll([...passengers.value, blankPassenger()], passengers.value.length)
const remove = (index: number): Promise<void> => replaceAll(passengers.value.filter((_, at) => at !== index), Math.max(index - 1, 0))

const offersLater = computed(() => settings.settings?.names_later && !documentsRequired() && passengers.value.length >= laterMin)
const lacksFirstName = ref(false)

function nameLater(): void {
  const first = passengers.value[0]?.name.trim()
  lacksFirstName.value = !first
  if (first) passengers.value = passengers.value.map((who, index) => (isBlank(who) ? { ...who, name: provisionalName(first, index) } : who))
  else list.value?.querySelector('input')?.focus()
}
</script>

<template>
  <section class="card px-4 py-3 sm:p-6">
    <div class="flex flex-wrap items-center justify-between gap-x-3">
      <h2 class="text-xl font-semibold">{{ $t('passenger.heading') }}</h2>
      <NameList v-if="max >= groupMin && !documentsRequired()" v-model="passengers" :max="max" />
    </div>
    <p v-if="documentsRequired() || passengers.length === 1" class="text-sm text-muted">{{ $t(documentsRequired() ? 'passenger.nameHint' : 'passenger.nameOnlyHint') }}</p>
    <div v-if="offersLater" class="my-2">
      <UiButton v-if="passengers.some(isBlank)" @click="nameLater">{{ $t('names.later') }}</UiButton>
      <p role="status" class="mt-1 text-sm" :class="lacksFirstName ? 'font-medium text-danger' : 'text-muted'">{{ $t(lacksFirstName ? 'names.firstNeeded' : 'names.laterHint') }}</p>
    </div>
    <slot />
    <KnownTravellers v-if="session.signedIn" v-model="passengers" :max="max" class="my-3" />
    <div ref="list" class="divide-y divide-line">
      <PassengerForm
        v-for="(passenger, index) in passengers"
        :key="index"
        :model-value="passenger"
        :n="index + 1"
        :removable="passengers.length > 1"
        :errors="errors[index]"
        :problem="passengerField(problem?.field)?.index === index ? problem : undefined"
        allows-infants
        class="pb-3 sm:pt-3"
        @update:model-value="set(index, $event)"
        @remove="remove(index)"
      />
    </div>
    <UiButton v-if="passengers.length < max" class="sm:mt-3" @click="add"><span aria-hidden="true">+</span> {{ $t('passenger.add') }}</UiButton>
    <p v-else class="mt-3 text-sm text-muted">{{ $t('passenger.limit', { count: max }) }}</p>
  </section>
</template>
