<script setup lang="ts">
// Thumbnail of a terminal's newest screen. It loads again when `at` changes.
import { watch } from 'vue'
import { useTimeoutFn } from '@vueuse/core'
import { serverNow } from '@/api/clock'
import { useResource } from '@/console/composables/useResource'
import { listScreens } from './api'
import ScreenView from './ScreenView.vue'

const props = defineProps<{ terminalId: string; at: string; label: string }>()

const screens = useResource((signal) => listScreens(props.terminalId, signal), { watch: () => props.at })

// `at` has whole seconds, so a second screen of the same second does not change it. The server's clock is known to
// within about as much again.
const settledAfterMs = 3000
const { start: loadAgainSoon } = useTimeoutFn(screens.reload, settledAfterMs, { immediate: false })
watch(() => props.at, (at) => serverNow() - Date.parse(at) < settledAfterMs && loadAgainSoon(), { immediate: true })
</script>

<template>
  <ScreenView v-if="screens.data?.[0]" :terminal-id="terminalId" :screen="screens.data[0]" :label="label" thumbnail />
  <span v-else-if="screens.problem" class="text-sm">{{ $t('a.terminals.screens.unreadable') }}</span>
</template>
