<script setup lang="ts">
// Says that keys typed ahead were dropped. Enter and Space do not close it, because the clerk may still be typing.
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import KeyHint from './KeyHint.vue'
import { hasDroppedKeys } from './typeAhead'

function close(): void {
  hasDroppedKeys.value = false
}

// Keys that were dropped by leaving another page do not concern this one.
close()
</script>

<template>
  <UiDialog v-if="hasDroppedKeys" :heading="$t('c.counter.droppedKeys.heading')" @close="close" @keydown.enter.space.prevent @keydown.esc.prevent="close">
    <p class="mb-4">{{ $t('c.counter.droppedKeys.text') }}</p>
    <UiButton variant="primary" class="w-full" aria-keyshortcuts="Escape" @click="close">{{ $t('c.counter.droppedKeys.back') }} <KeyHint name="Esc" /></UiButton>
  </UiDialog>
</template>
