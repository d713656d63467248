<script setup lang="ts">
import { Inbox } from '@lucide/vue'

defineProps<{ heading?: string; text?: string }>()
</script>

<template>
  <div data-state="empty" class="flex flex-col items-center gap-2 px-4 py-10 text-center">
    <Inbox class="size-8 text-line-strong" aria-hidden="true" />
    <p class="font-medium">{{ heading ?? $t('c.ui.empty') }}</p>
    <p v-if="text" class="max-w-md text-muted">{{ text }}</p>
    <slot />
  </div>
</template>
