<script setup lang="ts">
import { computed, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import type { NewPassenger } from '@/api/types'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { documentTypes, passengerTypes, type PassengerErrors } from './passengerRules'

const { errors = {} } = defineProps<{ n: number; removable?: boolean; errors?: PassengerErrors }>()
defineEmits<{ remove: [] }>()
const passenger = defineModel<NewPassenger>({ required: true })

const { t } = useI18n()
const headingId = useId()
const documents = computed(() => documentTypes.map((value) => ({ value, text: t(`passenger.documents.${value}`) })))
const types = computed(() => passengerTypes.map((value) => ({ value, text: t(`passenger.types.${value}`) })))

const field = <Key extends keyof NewPassenger>(key: Key) =>
  computed({
    get: () => passenger.value[key],
    set: (value) => (passenger.value = { ...passenger.value, [key]: value }),
  })
const name = field('name')
const type = field('type')
const documentType = field('document_type')
const documentNumber = field('document_number')
</script>

<template>
  <div role="group" :aria-labelledby="headingId" class="min-w-0">
    <div class="mb-3 flex min-h-11 items-center justify-between">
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
    <div class="grid gap-4 sm:grid-cols-[1fr_10rem]">
      <UiTextField
        v-model="name"
        :label="$t('passenger.name')"
        :error="errors.name && $t(`passenger.${errors.name}`)"
        autocomplete="off"
      />
      <UiSelect v-model="type" :label="$t('passenger.type')" :options="types" />
    </div>
    <div class="mt-4 grid gap-4 sm:grid-cols-2">
      <UiSelect v-model="documentType" :label="$t('passenger.document')" :options="documents" />
      <UiTextField
        v-model="documentNumber"
        :label="$t('passenger.number')"
        :error="errors.document_number && $t(`passenger.${errors.document_number}`)"
        autocomplete="off"
      />
    </div>
  </div>
</template>
