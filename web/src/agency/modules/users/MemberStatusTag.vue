<script setup lang="ts">
import StatusTag from '@/console/ui/StatusTag.vue'
import type { Member } from './api'
import { statusOf } from './rights'

defineProps<{ member: Member }>()
const tones = { active: 'good', waiting: 'warn', disabled: 'danger' } as const
</script>

<template>
  <StatusTag :tone="tones[statusOf(member)]">{{ $t(`a.users.statuses.${statusOf(member)}`) }}</StatusTag>
</template>
