<script setup lang="ts">
import type { Period } from '../types'
import RowList from './RowList.vue'
import TextInput from './TextInput.vue'

defineProps<{ label: string; path: string }>()
const periods = defineModel<Period[] | undefined>({ required: true })
</script>

<template>
  <RowList v-slot="{ row, index }" v-model="periods" :label="label" :add-text="$t('c.pricing.addPeriod')" :create="() => ({ from: '', until: '' })" :max="1000">
    <div class="grid gap-3 sm:grid-cols-2">
      <TextInput v-model="row.from" type="date" :label="$t('c.ui.from')" :path="`${path}[${index}].from`" required />
      <TextInput v-model="row.until" type="date" :label="$t('c.ui.until')" :path="`${path}[${index}].until`" required :error="row.until < row.from && $t('c.pricing.form.endsEarly')" />
    </div>
  </RowList>
</template>
