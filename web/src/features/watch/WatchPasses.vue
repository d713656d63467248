<script setup lang="ts">
// The passes that a watch job is to use. A job has no train yet, so none is used unasked.
import { ridesText } from '@/features/card/cardText'
import { nameOf, productText as pt } from '@/features/product/productText'
import type { WatchPass } from './useWatchProducts'

defineProps<{ passes: readonly WatchPass[] }>()
const used = defineModel<string[]>({ required: true })
</script>

<template>
  <section class="card p-4 sm:p-6">
    <h2 class="mb-1 text-xl font-semibold">{{ pt('pass.heading') }}</h2>
    <label v-for="{ id, card, holder } in passes" :key="id" class="flex cursor-pointer items-start gap-3 py-2">
      <input v-model="used" type="checkbox" :value="id" class="mt-0.5 size-5 shrink-0 accent-rail" />
      <span class="min-w-0 wrap-anywhere">
        {{ pt('pass.use', { name: nameOf(card), holder: card.holder?.name }) }}
        <span class="block text-sm" :class="!holder && used.includes(id) ? 'text-danger' : 'text-muted'">{{ holder ? ridesText(card) : pt('pass.noHolder') }}</span>
      </span>
    </label>
  </section>
</template>
