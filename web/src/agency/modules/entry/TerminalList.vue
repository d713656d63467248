<script setup lang="ts">
// Terminals to choose from, with their status and load.
import { computed, ref, useId } from 'vue'
import { useI18n } from 'vue-i18n'
import FormField from '@/console/ui/FormField.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import type { OwnTerminal } from './api'

const { terminals, multiple } = defineProps<{ terminals: OwnTerminal[]; multiple: boolean; error?: string }>()
const chosen = defineModel<string[]>({ required: true })
const { t } = useI18n()
const id = useId()
const searchFrom = 8
const search = ref('')

const shown = computed(() =>
  terminals.filter(({ name, pid, office, group }) => [name, pid, office, group].join(' ').toLowerCase().includes(search.value.trim().toLowerCase())),
)

function toggle({ terminal_id: terminal }: OwnTerminal): void {
  if (!multiple) chosen.value = [terminal]
  else chosen.value = chosen.value.includes(terminal) ? chosen.value.filter((each) => each !== terminal) : [...chosen.value, terminal]
}

function statusOf({ online, mode }: OwnTerminal): 'offline' | 'paused' | 'online' {
  if (!online) return 'offline'
  return mode === 'active' ? 'online' : 'paused'
}
const tones = { online: 'good', paused: 'warn', offline: 'neutral' } as const
</script>

<template>
  <div class="space-y-2">
    <FormField v-if="terminals.length > searchFrom" v-model="search" type="search" :label="t('a.entry.terminals.search')" @keydown.enter.prevent />
    <div role="group" :aria-label="t('a.entry.terminals.list')" class="max-h-60 divide-y divide-line overflow-y-auto rounded-lg border border-line">
      <label v-for="terminal in shown" :key="terminal.terminal_id" class="flex cursor-pointer items-center gap-3 px-3 py-2 hover:bg-paper">
        <input
          :type="multiple ? 'checkbox' : 'radio'"
          :name="id"
          :checked="chosen.includes(terminal.terminal_id)"
          :aria-invalid="Boolean(error)"
          :aria-describedby="error && `${id}-error`"
          class="size-5 shrink-0"
          @change="toggle(terminal)"
        />
        <span class="flex min-w-0 grow flex-wrap justify-between gap-x-3">
          <span class="wrap-anywhere">{{ terminal.name }} <span class="text-sm text-muted">{{ terminal.office }} · {{ terminal.pid }}</span></span>
          <span class="text-sm text-muted">{{ t('a.entry.terminals.load', { running: terminal.running, slots: terminal.slots, waiting: terminal.waiting }) }}</span>
        </span>
        <StatusTag :tone="tones[statusOf(terminal)]">{{ t(`a.entry.terminals.${statusOf(terminal)}`) }}</StatusTag>
      </label>
      <p v-if="!shown.length" class="px-3 py-2 text-muted">{{ t('c.ui.noMatch') }}</p>
    </div>
    <p v-if="error" :id="`${id}-error`" class="text-sm text-danger">{{ error }}</p>
  </div>
</template>
