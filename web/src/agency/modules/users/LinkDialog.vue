<script setup lang="ts">
// Shows a link to pass on. `path` is below /agency.
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import CopyButton from '@/console/ui/CopyButton.vue'

const { path } = defineProps<{ heading: string; text: string; path: string }>()
defineEmits<{ close: [] }>()
const link = `${location.origin}/agency${path}`
</script>

<template>
  <UiDialog :heading="heading" @close="$emit('close')">
    <p>{{ text }}</p>
    <div class="my-4 flex items-center gap-2 rounded-lg border border-line bg-paper p-2">
      <code class="min-w-0 grow text-sm break-all select-all">{{ link }}</code>
      <CopyButton :text="link" />
    </div>
    <div class="flex justify-end"><UiButton variant="primary" @click="$emit('close')">{{ $t('a.users.done') }}</UiButton></div>
  </UiDialog>
</template>
