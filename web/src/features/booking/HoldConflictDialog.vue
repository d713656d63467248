<script setup lang="ts">
// The choice between an unpaid order and the new one that it prevents.
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import HoldSummary from './HoldSummary.vue'
import type { HoldConflict } from './useOwnHold'

defineProps<{ conflict: HoldConflict }>()
defineEmits<{ resume: []; replace: []; close: [] }>()

const store = useSettingsStore()
</script>

<template>
  <UiDialog :heading="$t('hold.heading')" @close="$emit('close')">
    <HoldSummary :order="conflict.order" class="rounded-[10px] bg-paper px-4 py-3" />
    <p class="mt-3">{{ $t(conflict.canReplace ? 'hold.replaceText' : 'hold.lastCancellation') }}</p>
    <p v-if="conflict.canReplace && store.settings?.cancellations_per_day" class="mt-1 text-sm text-muted">
      {{ $t('hold.limit', { count: store.settings.cancellations_per_day }) }}
    </p>
    <div class="mt-4 grid gap-2">
      <UiButton v-if="conflict.canReplace" variant="primary" @click="$emit('replace')">{{ $t('hold.replace') }}</UiButton>
      <UiButton @click="$emit('resume')">{{ $t('hold.resume') }}</UiButton>
    </div>
  </UiDialog>
</template>
