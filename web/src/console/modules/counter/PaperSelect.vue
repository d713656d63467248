<script setup lang="ts">
import { usePrintSettings } from './usePrinter'

const { paper } = usePrintSettings()
</script>

<template>
  <select v-model="paper" :aria-label="$t('c.counter.paper')" class="control w-auto!">
    <option value="a4">A4</option>
    <option value="roll">{{ $t('c.counter.roll') }}</option>
  </select>
</template>
