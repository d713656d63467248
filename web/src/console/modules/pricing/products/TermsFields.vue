<script setup lang="ts">
// The refund and change terms of a fare, or of a pass's reservations, which cost nothing and so have no fee.
import { RouterLink } from 'vue-router'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'
import { useOptions } from '../useOptions'
import type { Terms } from './terms'

// `setKey` is the product's rule set, and `code` its code, once it has them.
defineProps<{ isPass: boolean; setKey?: string; code?: string }>()
const terms = defineModel<Terms>({ required: true })

const options = useOptions()
</script>

<template>
  <div class="space-y-3 border-t border-line pt-4">
    <p v-if="terms.source === 'detailed'">{{ $t('c.pricing.terms.detailed') }}</p>
    <SelectInput v-else v-model="terms.source" :label="$t(isPass ? 'c.pricing.terms.ofPass' : 'c.pricing.terms.title')" :options="options('terms', ['general', 'own'])" class="sm:max-w-sm" />
    <template v-if="terms.source === 'own'">
      <div v-for="what in ['refund', 'change'] as const" :key="what" class="grid gap-3 sm:grid-cols-3">
        <SelectInput v-model="terms[what].choice" :label="$t(`c.pricing.rules.${what}`)" :options="options('term', isPass ? ['never', 'free'] : ['never', 'free', 'fee'])" />
        <NumberInput v-if="terms[what].choice === 'fee'" v-model="terms[what].percent" :label="$t(`c.pricing.terms.fee.${what}`)" :min="1" :max="100" required />
        <NumberInput v-if="terms[what].choice !== 'never'" v-model="terms[what].hours" :label="$t(`c.pricing.terms.hours.${what}`)" :hint="$t('c.pricing.terms.hoursHint')" :max="8784" />
      </div>
    </template>
    <p class="text-sm text-muted">
      {{ $t('c.pricing.terms.soldKeep') }}
      <RouterLink v-if="code" class="link" :to="{ path: '/catalog/rules/editor', query: setKey ? { id: setKey } : { product: code } }">{{ $t('c.pricing.terms.editor') }}</RouterLink>
      <template v-else>{{ $t('c.pricing.terms.editorLater') }}</template>
    </p>
  </div>
</template>
