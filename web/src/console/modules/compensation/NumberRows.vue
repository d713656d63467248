<script setup lang="ts">
// An editable list of pairs of numbers.
import UiButton from '@/ui/UiButton.vue'
import FormField from '../../ui/FormField.vue'
import type { NumberPair } from './schemeForm'

defineProps<{ legend: string; hint: string; labels: [string, string]; error?: string }>()
const rows = defineModel<NumberPair[]>({ required: true })
</script>

<template>
  <fieldset class="min-w-0 space-y-2">
    <legend class="font-medium">{{ legend }}</legend>
    <p class="text-sm text-muted">{{ hint }}</p>
    <div v-for="(row, index) in rows" :key="index" class="grid max-w-lg grid-cols-[1fr_1fr_auto] items-end gap-3">
      <FormField v-model="row[0]" :label="labels[0]" inputmode="numeric" autocomplete="off" />
      <FormField v-model="row[1]" :label="labels[1]" inputmode="numeric" autocomplete="off" />
      <UiButton variant="quiet" @click="rows = rows.filter((each) => each !== row)">{{ $t('c.compensation.remove') }}</UiButton>
    </div>
    <p v-if="error" role="alert" class="text-sm text-danger">{{ error }}</p>
    <UiButton v-if="rows.length < 10" @click="rows = [...rows, ['', '']]">{{ $t('c.compensation.add') }}</UiButton>
  </fieldset>
</template>
