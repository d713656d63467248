<script setup lang="ts">
import { useChanges } from '../../shared/live'

const { isConnected } = useChanges()
</script>

<template>
  <span role="status" class="order-last flex shrink-0 items-center gap-1.5 px-1 text-sm text-muted">
    <span class="size-2 rounded-full" :class="isConnected ? 'bg-rail' : 'bg-danger'" aria-hidden="true" />
    <span class="max-md:sr-only">{{ $t(isConnected ? 'a.ui.live.on' : 'a.ui.live.off') }}</span>
  </span>
</template>
