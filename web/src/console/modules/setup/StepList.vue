<script lang="ts">
const steps = ['administrator', 'operator', 'timetable', 'review', 'done'] as const
export type Step = (typeof steps)[number]
</script>

<script setup lang="ts">
import { computed } from 'vue'
import { Check } from '@lucide/vue'

const props = defineProps<{ current: Step }>()
const reached = computed(() => steps.indexOf(props.current))
</script>

<template>
  <ol :aria-label="$t('c.setup.steps.label')" class="flex items-center gap-2">
    <li v-for="(step, index) in steps" :key="step" :aria-current="step === current ? 'step' : undefined" class="flex items-center gap-2 not-last:grow">
      <span
        class="grid size-7 shrink-0 place-items-center rounded-full border text-sm font-semibold"
        :class="index <= reached ? 'border-rail bg-rail text-white' : 'border-line-strong text-muted'"
        aria-hidden="true"
      >
        <Check v-if="index < reached" class="size-4" />
        <template v-else>{{ index + 1 }}</template>
      </span>
      <span class="whitespace-nowrap" :class="step === current ? 'font-semibold' : 'text-muted max-md:sr-only'">{{ $t(`c.setup.steps.${step}`) }}</span>
      <span v-if="index < steps.length - 1" class="h-px grow bg-line-strong" aria-hidden="true" />
    </li>
  </ol>
</template>
