<script setup lang="ts">
// One step of the setup. Its heading takes the focus, because the previous step's button is gone.
import { onMounted, useTemplateRef } from 'vue'

defineProps<{ heading: string; text?: string }>()
const title = useTemplateRef<HTMLElement>('title')
onMounted(() => title.value?.focus())
</script>

<template>
  <section class="card space-y-5 p-4 sm:p-6">
    <div>
      <h2 ref="title" tabindex="-1" class="scroll-mt-48 text-xl font-semibold break-words outline-none">{{ heading }}</h2>
      <p v-if="text" class="mt-1 text-muted">{{ text }}</p>
    </div>
    <slot />
  </section>
</template>
