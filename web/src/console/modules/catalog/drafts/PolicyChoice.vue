<script setup lang="ts">
// What happens to the tickets that would lose their train, stop or seat.
import { useId } from 'vue'
import type { ConflictPolicy } from '../types'

defineProps<{ error?: string }>()
const policy = defineModel<ConflictPolicy>({ required: true })

const name = useId()
</script>

<template>
  <fieldset class="min-w-0">
    <legend class="text-sm text-muted">{{ $t('c.catalog.activation.policy') }}</legend>
    <label v-for="value in ['refuse', 'move', 'refund']" :key="value" class="flex cursor-pointer items-start gap-2 py-1.5">
      <input v-model="policy" type="radio" :name="name" :value="value" class="mt-0.5 size-5 shrink-0" />
      <span>
        {{ $t(`c.catalog.activation.policies.${value}`) }}
        <span class="block text-sm text-muted">{{ $t(`c.catalog.activation.policyHints.${value}`) }}</span>
      </span>
    </label>
    <p v-if="error" role="alert" class="text-danger">{{ error }}</p>
  </fieldset>
</template>
