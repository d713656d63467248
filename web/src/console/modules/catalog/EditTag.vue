<script setup lang="ts">
// How a draft or a version changes an entity. Nothing is shown without a change.
import StatusTag from '../../ui/StatusTag.vue'
import type { EditKind } from './types'

defineProps<{ edit: EditKind | null | undefined }>()

const tones = { added: 'good', changed: 'warn', removed: 'danger' } as const
</script>

<template>
  <StatusTag v-if="edit" :tone="tones[edit]">{{ $t(`c.catalog.edits.${edit}`) }}</StatusTag>
</template>
