<script setup lang="ts">
import { computed, nextTick, ref, useId, useTemplateRef, type WritableComputedRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import type { NewPassenger } from '@/api/types'
import { useProblemText } from '@/composables/useProblemText'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { documentsRequired } from './defaultDocument'
import { kindOf, lapInfant, withKind, type PassengerKind } from './passengerKind'
import { documentTypes, needsDocument, passengerField, type PassengerErrors } from './passengerRules'
import { hasOwnTypes, typeHint, typeName, typesOnSale } from './passengerTypes'

// `problem` is the server's refusal of this passenger.
const { errors = {}, problem, allowsInfants, hasFixedType } = defineProps<{ n: number; heading?: string; removable?: boolean; errors?: PassengerErrors; problem?: Problem; allowsInfants?: boolean; hasFixedType?: boolean }>()
defineEmits<{ remove: [] }>()
const passenger = defineModel<NewPassenger>({ required: true })

const { t } = useI18n()
const problemText = useProblemText()
const headingId = useId()
const fields = useTemplateRef('fields')
const documents = computed(() => documentTypes.map((value) => ({ value, text: t(`passenger.documents.${value}`) })))
// A saved passenger may have a type that is no longer sold.
const kinds = computed<readonly PassengerKind[]>(() => [...new Set([...typesOnSale(), ...(allowsInfants ? [lapInfant] : []), kindOf(passenger.value)])])
const types = computed(() => kinds.value.map((value) => ({ value, text: typeName(value) })))

const field = <Key extends keyof NewPassenger>(key: Key): WritableComputedRef<NewPassenger[Key]> =>
  computed({
    get: () => passenger.value[key],
    set: (value) => (passenger.value = { ...passenger.value, [key]: value }),
  })
const name = field('name')
const type = computed({ get: () => kindOf(passenger.value), set: (kind) => (passenger.value = withKind(passenger.value, kind)) })
const documentType = field('document_type')
const documentNumber = field('document_number')

// Once typed in, the fields stay, so that clearing the number does not remove them from under the cursor.
const opened = ref(false)
const isNeeded = computed(() => needsDocument(passenger.value))
const showsDocument = computed(() => isNeeded.value || opened.value || documentNumber.value !== '')

const refusedField = computed((): keyof PassengerErrors => {
  const refused = passengerField(problem?.field)?.name ?? ''
  if (!hasFixedType && (refused === 'type' || refused === 'on_lap')) return 'type'
  return refused.startsWith('document') && showsDocument.value ? 'document_number' : 'name'
})

function errorAt(key: keyof PassengerErrors): string | undefined {
  if (errors[key]) return t(`passenger.${errors[key]}`)
  if (!problem || refusedField.value !== key) return undefined
  // The server's text for a malformed value is written for programmers.
  if (problem.code === 'invalid_field' && key !== 'type') return t(key === 'name' ? 'passenger.nameInvalid' : 'passenger.numberInvalid')
  return problemText(problem)
}

async function openDocument(): Promise<void> {
  opened.value = true
  await nextTick()
  fields.value?.querySelectorAll('input')[1]?.focus()
}
</script>

<template>
  <div role="group" :aria-labelledby="headingId" class="min-w-0">
    <div class="flex min-h-11 items-center">
      <h3 :id="headingId" class="me-auto font-semibold">
        {{ heading ?? $t('passenger.nth', { n }) }}
        <span v-if="passenger.type === 'child' && documentsRequired() && !hasFixedType" class="font-normal text-muted">· {{ typeName(type) }}</span>
      </h3>
      <UiButton v-if="!showsDocument" variant="quiet" class="px-2! text-sm" @click="openDocument">{{ $t('passenger.addDocument') }}</UiButton>
      <button
        v-if="removable"
        type="button"
        :aria-label="$t('passenger.remove', { n })"
        class="-me-2 grid size-11 shrink-0 place-items-center rounded-full text-2xl leading-none text-muted hover:bg-paper hover:text-danger"
        @click="$emit('remove')"
      >
        ×
      </button>
    </div>
    <!-- What must be typed comes first; the passenger type precedes the fields that it can make necessary. -->
    <div ref="fields" class="grid gap-x-2 gap-y-4 sm:gap-x-4" :class="{ 'side-by-side': !showsDocument && !hasFixedType, 'sm:grid-cols-2': !hasFixedType }">
      <UiTextField v-model="name" :label="$t('passenger.name')" :error="errorAt('name')" :autocomplete="`section-passenger${n} name`" />
      <UiSelect v-if="!documentsRequired() && !hasFixedType" v-model="type" :label="$t('passenger.type')" :options="types" :hint="typeHint(type)" :error="errorAt('type')" />
      <template v-if="showsDocument">
        <UiTextField
          v-model="documentNumber"
          :label="$t(isNeeded ? 'passenger.number' : 'passenger.numberOptional')"
          :hint="isNeeded && !documentsRequired() ? $t(hasOwnTypes() ? 'product.type.documentNeeded' : 'passenger.documentNeeded') : undefined"
          :error="errorAt('document_number')"
          autocomplete="off"
          @input="opened = true"
        />
        <UiSelect v-model="documentType" :label="$t('passenger.document')" :options="documents" />
      </template>
      <UiSelect v-if="documentsRequired() && !hasFixedType" v-model="type" :label="$t('passenger.type')" :options="types" :hint="typeHint(type)" :error="errorAt('type')" />
    </div>
  </div>
</template>

<style scoped>
/* Name and type share a row on a phone, and their hints and errors get the whole width below it. */
@media (22rem <= width < 40rem) {
  .side-by-side {
    grid-template-columns: repeat(2, minmax(0, 1fr));
    row-gap: 0;
  }

  .side-by-side > div {
    display: contents;
  }

  .side-by-side :deep(label) {
    grid-row: 1;
    align-self: end;
  }

  .side-by-side :deep(.control) {
    grid-row: 2;
  }

  .side-by-side :deep(p) {
    grid-column: 1 / -1;
  }
}
</style>
