<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useIntersectionObserver } from '@vueuse/core'
import { Monitor } from '@lucide/vue'
import { useFormat } from '@/console/composables/useFormat'
import { useAccessStore } from '@/stores/access'
import type { Terminal } from './api'
import LatestScreen from './LatestScreen.vue'
import TerminalStatus from './TerminalStatus.vue'
import { labelOf } from './terminalText'

const props = defineProps<{ terminal: Terminal }>()

const access = useAccessStore()
const format = useFormat()
const label = computed(() => labelOf(props.terminal))
const counts = ['running', 'waiting', 'done', 'failed'] as const

// Screenshots are large, so they load only once their card has been in view.
const wasInView = ref(false)
useIntersectionObserver(useTemplateRef<HTMLElement>('card'), (entries) => (wasInView.value ||= entries.some(({ isIntersecting }) => isIntersecting)))
</script>

<template>
  <li ref="card" class="card relative flex min-w-0 flex-col overflow-hidden hover:border-rail">
    <div v-if="access.may('getTerminalScreens')" class="relative aspect-video border-b border-line bg-paper text-muted" :class="{ 'max-sm:hidden': !terminal.screen_at }">
      <div class="absolute inset-0 flex flex-col items-center justify-center gap-1">
        <template v-if="!terminal.screen_at">
          <Monitor class="size-7 text-line-strong" aria-hidden="true" />
          <span class="text-sm">{{ $t('a.terminals.screens.none') }}</span>
        </template>
        <LatestScreen v-else-if="wasInView" :terminal-id="terminal.terminal_id" :at="terminal.screen_at" :label="$t('a.terminals.screens.of', { name: label })" />
      </div>
    </div>
    <div class="flex grow flex-col gap-2 p-3">
      <div class="flex items-start justify-between gap-2">
        <div class="min-w-0">
          <h2 class="truncate font-semibold">
            <RouterLink v-if="access.may('getTerminal')" :to="`/terminals/${terminal.terminal_id}`" class="after:absolute after:inset-0">{{ label }}</RouterLink>
            <template v-else>{{ label }}</template>
          </h2>
          <p class="truncate text-sm text-muted">{{ [terminal.name, terminal.group, terminal.simple && $t('a.terminals.simple')].filter(Boolean).join(' · ') }}</p>
        </div>
        <div class="relative flex shrink-0 items-center gap-1">
          <TerminalStatus :status="terminal.status" :mode="terminal.mode" :enrolled="terminal.enrolled" class="flex-col items-end" />
          <slot />
        </div>
      </div>
      <p v-if="terminal.administrator || terminal.user" class="truncate text-sm">{{ $t('a.terminals.assign.to') }} {{ [terminal.administrator, terminal.user].filter(Boolean).join(', ') }}</p>
      <dl class="mt-auto grid grid-cols-4 gap-1 text-sm">
        <div v-for="name in counts" :key="name">
          <dt class="text-muted">{{ $t(`a.terminals.counts.${name}`) }}</dt>
          <dd class="font-medium tabular-nums">{{ format.number(terminal[name]) }}</dd>
        </div>
      </dl>
      <p class="text-sm text-muted">{{ terminal.seen_at ? $t('a.terminals.seenOn', { time: format.dateTime(terminal.seen_at) }) : $t('a.terminals.neverSeen') }}</p>
    </div>
  </li>
</template>
