<script setup lang="ts" generic="Data">
// The loading, error and empty states of a resource. The default slot gets its data.
import UiProblem from '@/ui/UiProblem.vue'
import type { Resource } from '../composables/useResource'
import EmptyState from './EmptyState.vue'
import LoadingRows from './LoadingRows.vue'

defineProps<{ of: Resource<Data>; empty?: boolean; emptyHeading?: string; emptyText?: string }>()
defineSlots<{ default(props: { data: Data }): unknown; empty?(): unknown }>()
</script>

<template>
  <UiProblem :problem="of.problem" :retry="of.reload" data-state="error" class="mb-4" />
  <template v-if="of.data !== undefined">
    <EmptyState v-if="empty" :heading="emptyHeading" :text="emptyText"><slot name="empty" /></EmptyState>
    <slot v-else :data="of.data" />
  </template>
  <LoadingRows v-else-if="!of.problem" />
</template>
