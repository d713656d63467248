<script setup lang="ts">
// Says where the audio goes, before the microphone is first opened.
import { useAsyncAction } from '@/composables/useAsyncAction'
import FormDialog from '@/console/ui/FormDialog.vue'
import UiButton from '@/ui/UiButton.vue'
import type { Processing } from './useVoice'

const { install } = defineProps<{ processing: Processing; install: () => Promise<void> }>()
defineEmits<{ accept: []; close: [] }>()
const { run, pending } = useAsyncAction(() => install())
</script>

<template>
  <FormDialog :heading="$t('a.entry.voice.heading')" :action="$t('a.entry.voice.accept')" :disabled="pending" @submit="$emit('accept')" @close="$emit('close')">
    <p>{{ $t(processing === 'local' ? 'a.entry.voice.local' : 'a.entry.voice.remote') }}</p>
    <UiButton v-if="processing === 'downloadable'" :pending="pending" @click="run">{{ $t('a.entry.voice.install') }}</UiButton>
    <p class="text-muted">{{ $t('a.entry.voice.onlyFills') }}</p>
  </FormDialog>
</template>
