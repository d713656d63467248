<script setup lang="ts">
// The offer to create the stations that a stop list names but the catalog lacks, and their codes.
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import FormField from '../../../ui/FormField.vue'

defineProps<{ unknown: string[]; codes: { name: string; code: string; isBad: boolean }[] }>()
defineEmits<{ create: []; recode: [name: string, code: string] }>()
</script>

<template>
  <UiNotice v-if="unknown.length" tone="warn">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <span class="min-w-0 wrap-anywhere">{{ $t('c.catalog.stops.unknownStations', { names: unknown.slice(0, 10).join(', ') + (unknown.length > 10 ? ' …' : '') }) }}</span>
      <UiButton @click="$emit('create')">{{ $t('c.catalog.stops.createStations', unknown.length) }}</UiButton>
    </div>
  </UiNotice>
  <div v-if="codes.length" class="rounded-lg border border-line p-3">
    <p class="mb-2">{{ $t('c.catalog.stops.newStations') }}</p>
    <div class="grid grid-cols-[repeat(auto-fill,minmax(8rem,1fr))] gap-3">
      <FormField
        v-for="{ name, code, isBad } in codes"
        :key="name"
        :model-value="code"
        :label="name"
        :error="isBad ? $t('c.catalog.stops.errors.code') : undefined"
        autocomplete="off"
        @update:model-value="$emit('recode', name, $event)"
      />
    </div>
  </div>
</template>
