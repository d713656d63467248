<script setup lang="ts">
// A terminal's last screens: the chosen one large, and all as a strip of thumbnails.
import { computed, ref, watch } from 'vue'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { listScreens, type Screen, type Terminal } from './api'
import ScreenView from './ScreenView.vue'
import { labelOf } from './terminalText'

const props = defineProps<{ terminal: Terminal }>()
defineEmits<{ request: [] }>()

const access = useAccessStore()
const format = useFormat()

const screens = useResource(async (signal): Promise<Screen[]> => (props.terminal.screen_at ? listScreens(props.terminal.terminal_id, signal) : []), { watch: () => props.terminal.screen_at })
const position = ref(0)
watch(() => screens.data, () => (position.value = 0))
const shown = computed(() => screens.data?.[position.value])
</script>

<template>
  <div class="flex flex-wrap items-center justify-between gap-2">
    <p class="text-muted">{{ shown ? format.dateTime(shown.at) : '' }}</p>
    <UiButton v-if="access.may('askForScreen')" :disabled="!terminal.online" @click="$emit('request')">{{ $t('a.terminals.screens.request') }}</UiButton>
  </div>
  <AsyncContent v-slot="{ data }" :of="screens" :empty="!shown" :empty-heading="$t('a.terminals.screens.none')" :empty-text="$t('a.terminals.screens.noneText')">
    <ScreenView v-if="shown" :terminal-id="terminal.terminal_id" :screen="shown" :label="$t('a.terminals.screens.of', { name: labelOf(terminal) })" />
    <div v-if="data.length > 1" class="grid grid-cols-4 gap-2 lg:grid-cols-8">
      <button
        v-for="(screen, index) in data"
        :key="'image_id' in screen ? screen.image_id : index"
        type="button"
        :aria-pressed="index === position"
        class="overflow-hidden rounded-lg border-2 border-line text-sm aria-pressed:border-rail"
        @click="position = index"
      >
        <span class="relative block aspect-video text-start">
          <ScreenView :terminal-id="terminal.terminal_id" :screen="screen" :label="$t('a.terminals.screens.numbered', { number: index + 1 })" thumbnail class="absolute inset-0" />
        </span>
        {{ format.time(screen.at) }}
      </button>
    </div>
  </AsyncContent>
</template>
