<script setup lang="ts">
// A pass or a gift card in a list.
import type { OrderCard } from '@/api/types'
import { nameOf } from '@/features/product/productText'
import { ridesText, validityText } from './cardText'

defineProps<{ card: OrderCard; isPaid: boolean }>()
</script>

<template>
  <div class="wrap-anywhere">
    <p class="text-lg font-semibold">{{ nameOf(card) }}</p>
    <template v-if="card.holder">
      <p>{{ card.holder.name }}<template v-if="isPaid"> · {{ ridesText(card) }}</template></p>
      <p class="text-sm text-muted">{{ validityText(card) }}</p>
    </template>
  </div>
</template>
