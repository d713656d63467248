<script setup lang="ts">
import { computed, nextTick, ref, useId, useTemplateRef, type WritableComputedRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { NewPassenger } from '@/api/types'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { documentsRequired } from './defaultDocument'
import { documentTypes, needsDocument, passengerTypes, type PassengerErrors } from './passengerRules'

const { errors = {} } = defineProps<{ n: number; removable?: boolean; errors?: PassengerErrors }>()
defineEmits<{ remove: [] }>()
const passenger = defineModel<NewPassenger>({ required: true })

const { t } = useI18n()
const headingId = useId()
const fields = useTemplateRef('fields')
const documents = computed(() => documentTypes.map((value) => ({ value, text: t(`passenger.documents.${value}`) })))
const types = computed(() => passengerTypes.map((value) => ({ value, text: t(`passenger.types.${value}`) })))

const field = <Key extends keyof NewPassenger>(key: Key): WritableComputedRef<NewPassenger[Key]> =>
  computed({
    get: () => passenger.value[key],
    set: (value) => (passenger.value = { ...passenger.value, [key]: value }),
  })
const name = field('name')
const type = field('type')
const documentType = field('document_type')
const documentNumber = field('document_number')

// Once typed in, the fields stay, so that clearing the number does not remove them from under the cursor.
const opened = ref(false)
const isNeeded = computed(() => needsDocument(passenger.value))
const showsDocument = computed(() => isNeeded.value || opened.value || documentNumber.value !== '')

async function openDocument(): Promise<void> {
  opened.value = true
  await nextTick()
  fields.value?.querySelectorAll('input')[1]?.focus()
}
</script>

<template>
  <div role="group" :aria-labelledby="headingId" class="min-w-0">
    <div class="flex min-h-11 items-center justify-between">
      <h3 :id="headingId" class="font-semibold">{{ $t('passenger.nth', { n }) }}</h3>
      <button
        v-if="removable"
        type="button"
        :aria-label="$t('passenger.remove', { n })"
        class="grid size-11 place-items-center rounded-full text-2xl leading-none text-muted hover:bg-paper hover:text-danger"
        @click="$emit('remove')"
      >
        ×
      </button>
    </div>
    <!-- What must be typed comes first; the passenger type precedes the fields that it can make necessary. -->
    <div ref="fields" class="grid gap-4 sm:grid-cols-2">
      <UiTextField v-model="name" :label="$t('passenger.name')" :error="errors.name && $t(`passenger.${errors.name}`)" :autocomplete="`section-passenger${n} name`" />
      <UiSelect v-if="!documentsRequired()" v-model="type" :label="$t('passenger.type')" :options="types" />
      <template v-if="showsDocument">
        <UiTextField
          v-model="documentNumber"
          :label="$t(isNeeded ? 'passenger.number' : 'passenger.numberOptional')"
          :hint="isNeeded && !documentsRequired() ? $t('passenger.documentNeeded') : undefined"
          :error="errors.document_number && $t(`passenger.${errors.document_number}`)"
          autocomplete="off"
          @input="opened = true"
        />
        <UiSelect v-model="documentType" :label="$t('passenger.document')" :options="documents" />
      </template>
      <UiSelect v-if="documentsRequired()" v-model="type" :label="$t('passenger.type')" :options="types" />
    </div>
    <UiButton v-if="!showsDocument" variant="quiet" class="-ms-4 mt-1 text-sm" @click="openDocument">{{ $t('passenger.addDocument') }}</UiButton>
  </div>
</template>
