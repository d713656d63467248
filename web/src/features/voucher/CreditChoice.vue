<script setup lang="ts">
// The choice of a voucher in place of money back.
import { productText as pt } from '@/features/product/productText'

const asCredit = defineModel<boolean>({ required: true })
</script>

<template>
  <label class="flex cursor-pointer items-start gap-3 py-1">
    <input v-model="asCredit" type="checkbox" class="mt-0.5 size-5 shrink-0 accent-rail" />
    <span>
      {{ pt('refund.asCredit') }}
      <span class="block text-sm text-muted">{{ pt('refund.asCreditHint') }}</span>
    </span>
  </label>
</template>
