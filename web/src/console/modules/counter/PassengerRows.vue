<script setup lang="ts">
// One row of fields for each passenger. Enter leads through the names and numbers, and then submits the form.
// With `isHolder` the row is of a pass's holder.
import { computed, nextTick, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { X } from '@lucide/vue'
import type { ExtraOffer, NewPassenger } from '@/api/types'
import { kindOf, lapInfant, withKind, type PassengerKind } from '@/features/passenger/passengerKind'
import { documentTypes, needsDocument, normalNumber } from '@/features/passenger/passengerRules'
import { typeHint, typeName, typesOnSale } from '@/features/passenger/passengerTypes'
import { isResidentId } from '@/features/passenger/residentId'
import { unitsOf, type ExtraCounts } from '@/features/product/extraChoice'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import FormField from '../../ui/FormField.vue'
import KeyHint from './KeyHint.vue'
import PassengerOptions from './PassengerOptions.vue'
import type { SalePassenger } from './salePassenger'
import { useLoadWait } from './typeAhead'
import { isPlainEnter, useShortcuts } from './useShortcuts'

const { extras = [], takesPass, isHolder, namesOptional, loadsOptions } = defineProps<{ errors: Partial<Record<string, string>>[]; extras?: readonly ExtraOffer[]; takesPass?: boolean; isHolder?: boolean; namesOptional?: boolean; loadsOptions?: boolean }>()
const passengers = defineModel<SalePassenger[]>({ required: true })

const { t } = useI18n()
const root = useTemplateRef('root')
const documents = computed(() => documentTypes.map((value) => ({ value, text: t(`passenger.documents.${value}`) })))
const types = computed(() => [...typesOnSale(), ...(isHolder ? [] : [lapInfant])].map((value) => ({ value, text: typeName(value) })))
const optionsKind = computed(() => (extras.length ? (takesPass ? 'both' : 'extras') : takesPass ? 'pass' : undefined))
const rowElements = () => [...(root.value?.children ?? [])]
// A passenger without a name has no document to type.
const textFields = () => [...(root.value?.querySelectorAll<HTMLElement>('input:not([type=checkbox], [data-skipped])') ?? [])]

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
  rowElements()[row]?.querySelector('input')?.focus()
}

async function openOptions(row: number): Promise<boolean> {
  const who = passengers.value[row]
  if (!who || !optionsKind.value) return false
  who.showsOptions = true
  await nextTick()
  rowElements()[row]?.querySelector<HTMLElement>('[data-options] :is(input, select):enabled')?.focus()
  return true
}

const takenByOthers = (who: SalePassenger): ExtraCounts =>
  Object.fromEntries(extras.map(({ code }) => [code, passengers.value.reduce((sum, each) => sum + (each === who ? 0 : unitsOf(each.extras, code)), 0)]))

function setKind(row: number, kind: PassengerKind) {
  passengers.value = passengers.value.map((each, index) => (index === row ? { ...each, person: withKind(each.person, kind) } : each))
}

function remove(row: number) {
  passengers.value = passengers.value.filter((_, index) => index !== row)
  void focus(Math.max(0, row - 1))
}

const afterOptions = useLoadWait(() => loadsOptions)
useShortcuts({ F7: () => afterOptions(() => openOptions(Math.max(rowElements().findIndex((row) => row.contains(document.activeElement)), 0))) })
defineExpose({ focus })
</script>

<template>
  <div ref="root" class="space-y-3" @keydown="press">
    <div v-for="({ person: passenger, showsOptions }, row) in passengers" :key="row" role="group" :aria-label="$t('passenger.nth', { n: row + 1 })" class="grid grid-cols-2 items-start gap-x-3 gap-y-2 md:grid-cols-[4fr_5fr_5fr_4fr_auto]">
      <FormField v-model="passenger.name" :label="$t('passenger.name')" :placeholder="namesOptional ? $t('c.counter.nameOptional') : undefined" :error="errors[row]?.['name']" autocomplete="off" />
      <FormField v-model="passenger.document_number" :data-skipped="(namesOptional && !passenger.name.trim()) || undefined" :label="$t(needsDocument(passenger) ? 'passenger.number' : 'passenger.numberOptional')" :error="errors[row]?.['document_number']" autocomplete="off" @input="guessDocument(passenger)" />
      <UiSelect v-model="passenger.document_type" :label="$t('passenger.document')" :options="documents" />
      <UiSelect :model-value="kindOf(passenger)" :label="$t('passenger.type')" :options="types" :hint="typeHint(kindOf(passenger))" :error="errors[row]?.['type'] ?? errors[row]?.['on_lap']" @update:model-value="setKind(row, $event)" />
      <div class="flex empty:hidden max-md:col-span-2 md:mt-6">
        <UiButton v-if="optionsKind" variant="quiet" aria-keyshortcuts="F7" :aria-expanded="showsOptions" @click="openOptions(row)">{{ $t(`c.counter.options.${optionsKind}`) }} <KeyHint name="F7" /></UiButton>
        <button v-if="passengers.length > 1" type="button" :aria-label="$t('passenger.remove', { n: row + 1 })" class="grid size-11 place-items-center rounded-lg text-muted hover:text-danger" @click="remove(row)">
          <X class="size-4" aria-hidden="true" />
        </button>
      </div>
      <PassengerOptions v-if="showsOptions && optionsKind" v-model="passengers[row]!" :extras="extras" :taken="takenByOthers(passengers[row]!)" :takes-pass="takesPass" :error="errors[row]?.['pass_id']" />
    </div>
  </div>
</template>
