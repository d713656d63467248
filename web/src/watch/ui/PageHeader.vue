<script setup lang="ts">
import { watchEffect } from 'vue'
import { useI18n } from 'vue-i18n'

const { heading } = defineProps<{ heading: string; intro?: string }>()
const { t } = useI18n()

watchEffect(() => (document.title = `${heading} · ${t('w.app.name')}`))
</script>

<template>
  <div class="mb-5">
    <div class="flex min-h-11 flex-wrap items-center justify-between gap-3">
      <h1 class="min-w-0 text-2xl font-semibold wrap-anywhere">{{ heading }}</h1>
      <slot />
    </div>
    <p v-if="intro" class="mt-2 text-muted">{{ intro }}</p>
  </div>
</template>
