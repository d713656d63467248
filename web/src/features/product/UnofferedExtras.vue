<script setup lang="ts">
// Warns that extras which were chosen for another train are not sold on this one.
import type { Product } from '@/api/types'
import UiNotice from '@/ui/UiNotice.vue'
import { nameOf, productText as pt } from './productText'

const { products } = defineProps<{ codes: readonly string[]; products: readonly Product[]; direction?: string }>()

function nameFor(code: string): string {
  const product = products.find((each) => each.code === code)
  return product ? nameOf(product) : code
}
</script>

<template>
  <UiNotice v-if="codes.length" tone="warn">
    <p v-if="direction" class="font-semibold">{{ direction }}</p>
    <p v-for="code in codes" :key="code">{{ pt('extras.unoffered', { name: nameFor(code) }) }}</p>
  </UiNotice>
</template>
