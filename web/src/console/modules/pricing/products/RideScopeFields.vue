<script setup lang="ts">
// The stations and fare areas among which a ride must begin and end.
import CheckGroup from '../form/CheckGroup.vue'
import StationList from '../form/StationList.vue'
import type { Product } from '../types'

defineProps<{ areas: string[]; names?: Record<string, string> }>()
const product = defineModel<Product>({ required: true })
</script>

<template>
  <div>
    <StationList v-model="product.stations" path="stations" :label="$t('c.pricing.products.stations')" :names="names" />
    <p class="mt-1 text-sm text-muted">{{ $t('c.pricing.products.stationsHint') }}</p>
    <CheckGroup v-if="areas.length" v-model="product.areas" path="areas" class="mt-3" :label="$t('c.pricing.products.areas')" :options="areas.map((value) => ({ value, text: value }))" />
  </div>
</template>
