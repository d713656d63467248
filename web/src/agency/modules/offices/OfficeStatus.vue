<script setup lang="ts">
import StatusTag from '@/console/ui/StatusTag.vue'

defineProps<{ open: boolean }>()
</script>

<template>
  <StatusTag :tone="open ? 'good' : 'neutral'">{{ $t(`a.offices.states.${open ? 'open' : 'closed'}`) }}</StatusTag>
</template>
