<script setup lang="ts">
// Which operations a member may submit, and why.
import { Check, Minus } from '@lucide/vue'
import { taskTypes } from '../../shared/tasks'
import type { Member } from './api'
import { reasonFor } from './rights'

defineProps<{ member: Member }>()
</script>

<template>
  <ul class="grid grid-cols-2 gap-x-4 gap-y-2">
    <li v-for="type in taskTypes" :key="type" class="flex items-start gap-2">
      <Check v-if="member.operations.includes(type)" class="mt-1 size-4 shrink-0 text-rail" aria-hidden="true" />
      <Minus v-else class="mt-1 size-4 shrink-0 text-muted" aria-hidden="true" />
      <span>
        {{ $t(`a.ui.types.${type}`) }}
        <span class="block text-sm text-muted">{{ $t(`a.users.reasons.${reasonFor(member, type)}`) }}</span>
      </span>
    </li>
  </ul>
</template>
