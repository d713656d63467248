<script setup lang="ts">
// One row of fields for each passenger. Enter leads through the names and numbers, and then submits the form.
import { computed, nextTick, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { X } from 'lucide-vue-next'
import type { NewPassenger } from '@/api/types'
import { kindOf, withKind, type PassengerKind } from '@/features/passenger/passengerKind'
import { documentTypes, needsDocument, normalNumber, passengerTypes } from '@/features/passenger/passengerRules'
import { isResidentId } from '@/features/passenger/residentId'
import UiSelect from '@/ui/UiSelect.vue'
import FormField from '../../ui/FormField.vue'
import { isPlainEnter } from './useShortcuts'

defineProps<{ errors: Partial<Record<string, string>>[] }>()
const passengers = defineModel<NewPassenger[]>({ required: true })

const { t } = useI18n()
const root = useTemplateRef('root')
const documents = computed(() => documentTypes.map((value) => ({ value, text: t(`passenger.documents.${value}`) })))
const types = computed(() => [...passengerTypes, 'infant' as const].map((value) => ({ value, text: t(`passenger.types.${value}`) })))
const textFields = () => [...(root.value?.querySelectorAll<HTMLElement>('input:not([type=checkbox])') ?? [])]

// Saves choosing the two most usual documents.
function guessDocument(passenger: NewPassenger) {
  const number = normalNumber(passenger.document_number)
  if (isResidentId(number) && passenger.document_type === 'passport') passenger.document_type = 'resident_id'
  else if (/^[A-Z]/.test(number) && passenger.document_type === 'resident_id') passenger.document_type = 'passport'
}

function press(event: KeyboardEvent) {
  if (!isPlainEnter(event) || event.target instanceof HTMLButtonElement) return
  event.preventDefault()
  const next = textFields().find((field) => (event.target as Node).compareDocumentPosition(field) & Node.DOCUMENT_POSITION_FOLLOWING)
  if (next) next.focus()
  else root.value?.closest('form')?.requestSubmit()
}

async function focus(row = 0) {
  await nextTick()
  textFields()[row * 2]?.focus()
}

function setKind(row: number, kind: PassengerKind) {
  passengers.value = passengers.value.map((each, index) => (index === row ? withKind(each, kind) : each))
}

function remove(row: number) {
  passengers.value = passengers.value.filter((_, index) => index !== row)
  void focus(Math.max(0, row - 1))
}

defineExpose({ focus })
</script>

<template>
  <div ref="root" class="space-y-3" @keydown="press">
    <div v-for="(passenger, row) in passengers" :key="row" role="group" :aria-label="$t('passenger.nth', { n: row + 1 })" class="grid grid-cols-2 items-start gap-x-3 gap-y-2 md:grid-cols-[4fr_5fr_5fr_4fr_auto]">
      <FormField v-model="passenger.name" :label="$t('passenger.name')" :error="errors[row]?.['name']" autocomplete="off" />
      <FormField v-model="passenger.document_number" :label="$t(needsDocument(passenger) ? 'passenger.number' : 'passenger.numberOptional')" :error="errors[row]?.['document_number']" autocomplete="off" @input="guessDocument(passenger)" />
      <UiSelect v-model="passenger.document_type" :label="$t('passenger.document')" :options="documents" />
      <UiSelect :model-value="kindOf(passenger)" :label="$t('passenger.type')" :options="types" :error="errors[row]?.['type'] ?? errors[row]?.['on_lap']" @update:model-value="setKind(row, $event)" />
      <button v-if="passengers.length > 1" type="button" :aria-label="$t('passenger.remove', { n: row + 1 })" class="grid size-11 place-items-center rounded-lg text-muted hover:text-danger md:mt-6" @click="remove(row)">
        <X class="size-4" aria-hidden="true" />
      </button>
    </div>
  </div>
</template>
