<script setup lang="ts">
// A string to sign, with its line breaks made visible and everything from the first difference on marked.
import { computed } from 'vue'
import CopyButton from '@/console/ui/CopyButton.vue'
import { splitAtByte } from './pastedRequest'

const { text, differsAt } = defineProps<{ label: string; text: string; differsAt: number | null }>()

const parts = computed(() => (differsAt === null ? [text, ''] : splitAtByte(text, differsAt)).map((part) => part.replaceAll('\n', '↵\n')))
</script>

<template>
  <div role="group" :aria-label="label" class="space-y-1">
    <h3 class="font-medium">{{ label }}</h3>
    <div class="flex items-start rounded-lg border border-line bg-paper">
      <p class="min-w-0 grow px-3 py-2 font-mono text-sm break-all whitespace-pre-wrap">
        <span v-text="parts[0]" /><mark v-if="differsAt !== null" class="bg-danger-soft text-danger underline" v-text="parts[1] || $t('a.signature.endsHere')" />
      </p>
      <CopyButton :text="text" :name="label" />
    </div>
  </div>
</template>
