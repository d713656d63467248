<script setup lang="ts">
// A value as JSON, on request.
import { ref } from 'vue'
import CodeBlock from '@/console/ui/CodeBlock.vue'

defineProps<{ value: unknown }>()
const isOpen = ref(false)
</script>

<template>
  <details class="print:hidden" @toggle="isOpen = ($event.target as HTMLDetailsElement).open">
    <summary class="w-fit cursor-pointer py-1 text-sm text-muted hover:text-rail">{{ $t('a.tasks.result.json') }}</summary>
    <CodeBlock v-if="isOpen" :text="JSON.stringify(value, null, 2)" label="JSON" />
  </details>
</template>
