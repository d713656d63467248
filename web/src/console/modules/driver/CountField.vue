<script setup lang="ts">
// A small number with buttons for a thumb.
import { Minus, Plus } from '@lucide/vue'
import UiButton from '@/ui/UiButton.vue'

defineProps<{ label: string; max: number }>()
const count = defineModel<number>({ default: 0 })
</script>

<template>
  <div class="flex items-center gap-1">
    <span class="min-w-0 grow wrap-anywhere">{{ label }}</span>
    <UiButton :aria-label="$t('c.driver.sale.fewer', { name: label })" :disabled="count <= 0" @click="count--"><Minus class="size-4" aria-hidden="true" /></UiButton>
    <output :aria-label="label" class="w-8 shrink-0 text-center text-lg font-semibold">{{ count }}</output>
    <UiButton :aria-label="$t('c.driver.sale.more', { name: label })" :disabled="count >= max" @click="count++"><Plus class="size-4" aria-hidden="true" /></UiButton>
  </div>
</template>
