<script setup lang="ts">
// The dialog of an entity: a form for those who may edit the draft, and read-only for others.
import type { Problem } from '@/api/problem'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import EditProblem from './EditProblem.vue'
import { useWorkingDraft } from './workingDraft'

defineProps<{ heading: string; pending?: boolean; problem?: Problem; isLoading?: boolean }>()
defineEmits<{ submit: []; reload: []; close: [] }>()

const draft = useWorkingDraft()
</script>

<template>
  <UiDialog :heading="heading" wide @close="pending || $emit('close')">
    <form class="space-y-4" novalidate @submit.prevent="$emit('submit')">
      <slot :disabled="!draft.editable" />
      <EditProblem :problem="problem" @reload="$emit('reload')" />
      <div class="flex flex-wrap justify-end gap-2">
        <UiButton :disabled="pending" @click="$emit('close')">{{ $t(draft.editable ? 'c.ui.cancel' : 'common.close') }}</UiButton>
        <UiButton v-if="draft.editable" type="submit" variant="primary" :pending="pending" :disabled="isLoading">{{ $t('c.catalog.save') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
