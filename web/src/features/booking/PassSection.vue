<script setup lang="ts">
// The buyer's passes that are valid for the trip. The slot shows a refusal.
import { ridesText } from '@/features/card/cardText'
import { nameOf, productText as pt } from '@/features/product/productText'
import type { BookingPasses, UsablePass } from './useBookingPasses'

const { passes } = defineProps<{ passes: BookingPasses }>()

function hint(pass: UsablePass): string {
  const count = pass.legKeys.length
  if (!pass.hasRides) return pt('pass.tooFew', { count })
  if (!passes.canUse(pass)) return pt('pass.noHolder')
  return pass.card.rides ? pt('pass.covers', { count }) : ''
}
</script>

<template>
  <section class="card p-4 sm:p-6">
    <h2 class="mb-1 text-xl font-semibold">{{ pt('pass.heading') }}</h2>
    <slot />
    <label v-for="pass in passes.usable.value" :key="pass.id" class="flex cursor-pointer items-start gap-3 py-2">
      <input type="checkbox" :checked="passes.isUsed(pass)" :disabled="!passes.canUse(pass)" class="mt-0.5 size-5 shrink-0 accent-rail" @change="passes.setUsed(pass, !passes.isUsed(pass))" />
      <span class="min-w-0 wrap-anywhere">
        {{ pt('pass.use', { name: nameOf(pass.card), holder: pass.card.holder?.name }) }}
        <span class="block text-sm text-muted">{{ [ridesText(pass.card), hint(pass)].filter(Boolean).join(' · ') }}</span>
      </span>
    </label>
  </section>
</template>
