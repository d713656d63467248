<script setup lang="ts">
// The problems of a file, a hundred more at each request.
import { computed, ref } from 'vue'
import { locale } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import type { ImportProblem } from './api'

const { problems } = defineProps<{ problems: ImportProblem[] }>()

const step = 100
const count = ref(step)
const shown = computed(() => problems.slice(0, count.value))
</script>

<template>
  <ul :aria-label="$t('c.movingIn.problems')" class="divide-y divide-line">
    <li v-for="({ line, column, value, detail, detail_zh }, i) in shown" :key="i" class="gap-4 py-2 sm:flex">
      <span class="block w-28 shrink-0 font-medium">{{ line ? $t('c.movingIn.line', { line }) : $t('c.movingIn.file') }}</span>
      <span class="block min-w-0 wrap-anywhere">
        {{ locale === 'zh' ? detail_zh : detail }}
        <span v-if="column" class="block font-mono text-sm text-muted">{{ column }}<template v-if="value">: <bdi>{{ value }}</bdi></template></span>
      </span>
    </li>
  </ul>
  <UiButton v-if="count < problems.length" @click="count += step">{{ $t('c.movingIn.more') }}</UiButton>
</template>
