<script setup lang="ts">
import { useAccessStore } from '@/stores/access'
import OwnTerminals from './OwnTerminals.vue'
import TerminalList from './TerminalList.vue'

const access = useAccessStore()
</script>

<template>
  <TerminalList v-if="access.may('listTerminals')" />
  <OwnTerminals v-else />
</template>
