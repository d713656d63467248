<script setup lang="ts">
import { useId } from 'vue'
import { themeChoices, useTheme } from './theme'

const id = useId()
const { choice } = useTheme()
</script>

<template>
  <span class="inline-flex items-center gap-2">
    <label :for="id">{{ $t('common.theme.label') }}</label>
    <select :id="id" v-model="choice" class="min-h-9 rounded-lg border border-field bg-white px-2 text-ink">
      <option v-for="each in themeChoices" :key="each" :value="each">{{ $t(`common.theme.${each}`) }}</option>
    </select>
  </span>
</template>
