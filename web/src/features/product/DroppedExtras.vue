<script setup lang="ts">
// The extras that a change leaves behind. One is offered once the change was refused because of it.
import { ref, watch } from 'vue'
import type { Problem } from '@/api/problem'
import { useProductStore } from './productStore'
import { nameOf, productText as pt } from './productText'

const { refusal } = defineProps<{ refusal: Problem | undefined }>()
const dropped = defineModel<string[]>({ required: true })

const catalog = useProductStore()
const refused = ref(new Set<string>())

function offer(field = ''): void {
  const code = /^extras\.(.+)/.exec(field)?.[1]
  if (!code) return
  refused.value.add(code)
  if (!catalog.catalog) void catalog.load()
}

watch(() => refusal?.field, offer, { immediate: true })
</script>

<template>
  <label v-for="code in refused" :key="code" class="flex min-h-11 cursor-pointer items-center gap-3">
    <input v-model="dropped" type="checkbox" :value="code" class="size-5 shrink-0 accent-rail" />
    {{ pt('extras.drop', { name: nameOf(catalog.find(code) ?? { name: code, name_en: code }) }) }}
  </label>
</template>
