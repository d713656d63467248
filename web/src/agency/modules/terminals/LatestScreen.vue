<script setup lang="ts">
// Thumbnail of a terminal's newest screen. It loads again when `at` changes.
import { useResource } from '@/console/composables/useResource'
import { listScreens } from './api'
import ScreenView from './ScreenView.vue'

const props = defineProps<{ terminalId: string; at: string; label: string }>()

const screens = useResource((signal) => listScreens(props.terminalId, signal), { watch: () => props.at })
</script>

<template>
  <ScreenView v-if="screens.data?.[0]" :terminal-id="terminalId" :screen="screens.data[0]" :label="label" thumbnail />
  <span v-else-if="screens.problem" class="text-sm">{{ $t('a.terminals.screens.unreadable') }}</span>
</template>
