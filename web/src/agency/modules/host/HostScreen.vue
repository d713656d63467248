<script setup lang="ts">
// Commands and their answers, 80 columns wide. It is dark in both themes.
import { useTemplateRef, watch } from 'vue'
import { locale } from '@/i18n'
import type { Exchange } from './useHostSession'

const { exchanges } = defineProps<{ exchanges: Exchange[] }>()
const screen = useTemplateRef('screen')

// A long answer is read from its first line.
function showNewest(): void {
  const newest = screen.value?.querySelector<HTMLElement>('[data-exchange]:last-child')
  if (screen.value) screen.value.scrollTop = (newest?.offsetTop ?? 0) - 8
}
watch(() => exchanges.at(-1)?.id, showNewest, { flush: 'post' })
</script>

<template>
  <div ref="screen" role="log" tabindex="0" :aria-label="$t('a.host.screen')" class="relative h-[min(36rem,52dvh)] overflow-auto bg-[#0c1512] p-3 font-mono text-[#a9edc9] -outline-offset-3 max-sm:text-xs">
    <div v-for="{ id, command, screen: answer } in exchanges" :key="id" data-exchange class="mb-3 w-[80ch] leading-snug break-all whitespace-pre-wrap">
      <div class="font-semibold text-[#fff]" v-text="`>${command}`" />
      <div :class="{ 'text-[#ffb4a9]': answer.code !== 'ok' }" v-text="answer.text" />
      <div v-if="answer.code !== 'ok'" class="font-sans text-[#b4c2bb]" v-text="answer.data[locale]" />
    </div>
  </div>
</template>
