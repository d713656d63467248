<script setup lang="ts">
// The frame of a pricing page. The page calls providePricing, and its content waits for that to load.
import type { RouteLocationRaw } from 'vue-router'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DraftBar from '../catalog/DraftBar.vue'
import { usePricing } from './context'

defineProps<{ heading?: string; description?: string; back?: { to: RouteLocationRaw; text: string } }>()

const pricing = usePricing()
</script>

<template>
  <ConsolePage :heading="heading" :description="description" :back="back">
    <template v-if="$slots['actions']" #actions><slot name="actions" /></template>
    <DraftBar />
    <AsyncContent :of="pricing.resource"><slot /></AsyncContent>
  </ConsolePage>
</template>
