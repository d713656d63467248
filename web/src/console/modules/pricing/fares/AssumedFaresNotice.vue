<script setup lang="ts">
// Says that the fares are estimates, and lets the operator accept them in the draft.
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'

const { settings } = defineProps<{ settings: Entity<'fare-settings'> }>()

const draft = useWorkingDraft()
const { run, pending, problem } = useAsyncAction(() => draft.apply([{ collection: 'fare-settings', value: { ...settings, assumed: false }, etag: settings.etag }]))
</script>

<template>
  <UiNotice tone="warn">
    {{ $t('c.pricing.fares.assumed') }}
    <div v-if="draft.editable" class="mt-2">
      <UiButton :pending="pending" @click="run()">{{ $t('c.pricing.fares.accept') }}</UiButton>
    </div>
    <UiProblem :problem="problem" class="mt-2" />
  </UiNotice>
</template>
