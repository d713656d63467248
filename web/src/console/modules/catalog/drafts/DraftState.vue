<script setup lang="ts">
import { useFormat } from '../../../composables/useFormat'
import StatusTag from '../../../ui/StatusTag.vue'
import type { Draft } from '../types'

defineProps<{ draft: Draft }>()

const format = useFormat()
</script>

<template>
  <StatusTag v-if="draft.schedule && draft.state === 'scheduled'" tone="warn">{{ $t('c.catalog.draft.scheduledFor', { time: format.dateTime(draft.schedule.at) }) }}</StatusTag>
  <StatusTag v-else-if="draft.version" tone="good">{{ $t('c.catalog.draft.activatedAs', { number: draft.version }) }}</StatusTag>
  <StatusTag v-else-if="draft.failure" tone="danger">{{ $t(`c.catalog.draft.failed.${draft.failure.during}`) }}</StatusTag>
  <StatusTag v-else>{{ $t(`c.catalog.draft.states.${draft.state}`) }}</StatusTag>
</template>
