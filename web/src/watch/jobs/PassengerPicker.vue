<script setup lang="ts">
// Chooses among the passengers of the signed-in accounts. Anyone else can be added by name.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useLoad } from '@/composables/useLoad'
import UiButton from '@/ui/UiButton.vue'
import UiChip from '@/ui/UiChip.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { api } from '../api'
import type { Account, Person } from '../types'
import RemoveButton from '../ui/RemoveButton.vue'
import { limits } from './jobForm'

const { accounts } = defineProps<{ accounts: Account[]; error?: string }>()
const people = defineModel<Person[]>({ required: true })
const { t } = useI18n()

const ready = computed(() => accounts.filter((account) => account.is_ready).map(({ name }) => name))
const { data: lists, problem, pending, load } = useLoad((signal) => Promise.all(ready.value.map((name) => api.passengers(name, signal))))
watch(() => JSON.stringify(ready.value), load, { immediate: true })

const isSame = (one: Person, other: Person): boolean => one.name === other.name && (one.document_end ?? '') === (other.document_end ?? '')
const listed = computed(() => (lists.value ?? []).flat().filter((person, index, all) => all.findIndex((each) => isSame(each, person)) === index))
const isChosen = (person: Person): boolean => people.value.some((each) => isSame(each, person))
const isFull = computed(() => people.value.length >= limits.people)
const nameOf = ({ name, document_end: end }: Person): string => (end ? t('w.job.namesake', { name, end }) : name)

function toggle(person: Person): void {
  const { name, document_end } = person
  people.value = isChosen(person) ? people.value.filter((each) => !isSame(each, person)) : [...people.value, { name, ...(document_end && { document_end }) }]
}

const isTyping = ref(false)
const typed = ref('')

function addTyped(): void {
  if (typed.value.trim()) people.value = [...people.value, { name: typed.value.trim() }]
  typed.value = ''
}
</script>

<template>
  <fieldset class="min-w-0 space-y-2" :aria-busy="pending && !lists">
    <legend class="mb-1 text-sm text-muted">{{ $t('w.job.passengers') }}</legend>
    <UiProblem :problem="problem" :retry="load" />
    <p v-if="!listed.length && !problem" class="text-muted">{{ $t(pending ? 'common.loading' : ready.length ? 'w.job.noPassengers' : 'w.job.signInForPassengers') }}</p>
    <div class="flex flex-wrap gap-2">
      <UiChip v-for="person in listed" :key="nameOf(person)" :pressed="isChosen(person)" :disabled="isFull && !isChosen(person)" @click="toggle(person)">{{ nameOf(person) }}</UiChip>
      <UiButton v-if="!isTyping && !isFull" variant="quiet" @click="isTyping = true">{{ $t('w.job.addByName') }}</UiButton>
    </div>
    <div v-if="isTyping && !isFull" class="flex items-start gap-2" @keydown.enter.prevent="$event.isComposing || addTyped()" @focusout="addTyped">
      <UiTextField v-model="typed" class="grow" :label="$t('w.job.passengerName')" :hint="$t('w.job.passengerHint')" autocomplete="off" />
      <UiButton class="mt-6" @click="addTyped">{{ $t('w.job.addPassenger') }}</UiButton>
    </div>
    <ul v-if="people.length" class="divide-y divide-line rounded-[10px] border border-line">
      <li v-for="(person, index) in people" :key="index" class="flex items-center gap-1 py-1 ps-3">
        <span class="min-w-0 grow font-medium wrap-anywhere">{{ nameOf(person) }}</span>
        <select v-model="person.ticket" :aria-label="$t('w.job.ticketOf', { name: nameOf(person) })" class="min-h-10 rounded-lg border border-field bg-white px-2">
          <option :value="undefined">{{ $t('w.job.ticket.listed') }}</option>
          <option v-for="ticket in ['adult', 'child', 'student']" :key="ticket" :value="ticket">{{ $t(`w.job.ticket.${ticket}`) }}</option>
        </select>
        <RemoveButton :name="nameOf(person)" @click="people = people.filter((each) => each !== person)" />
      </li>
    </ul>
    <p v-if="isFull" class="text-sm text-muted">{{ $t('w.job.peopleMax', { count: limits.people }) }}</p>
    <p v-if="error" data-invalid tabindex="-1" class="text-sm text-danger outline-none">{{ error }}</p>
  </fieldset>
</template>
