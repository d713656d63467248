<script setup lang="ts">
// Tenders as radio buttons. The model is a code.
import { useId } from 'vue'
import { tenderName, type Tender } from './tenders'

defineProps<{ tenders: readonly Tender[] }>()
const code = defineModel<string>({ required: true })
const group = useId()
</script>

<template>
  <div role="radiogroup" :aria-label="$t('c.counter.tender.label')" class="flex flex-wrap gap-1.5">
    <label
      v-for="tender in tenders"
      :key="tender.code"
      class="relative grid min-h-11 grow place-items-center rounded-lg border border-line-strong bg-white px-3 font-medium wrap-anywhere has-checked:border-rail has-checked:bg-rail-soft has-checked:ring-1 has-checked:ring-rail has-focus:outline-2 has-focus:outline-offset-2 has-focus:outline-rail"
    >
      <input v-model="code" type="radio" class="absolute inset-0 size-full cursor-pointer opacity-0" :name="group" :value="tender.code" />
      {{ tenderName(tender) }}
    </label>
  </div>
</template>
