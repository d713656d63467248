<script setup lang="ts">
// The picture under the search form: the operator's kind of vehicle, or a route if it has several.
import { operatorMode } from '@/i18n'
import GreenTrain from './GreenTrain.vue'
</script>

<template>
  <GreenTrain v-if="operatorMode === 'rail'" data-picture="rail" />
  <svg v-else viewBox="0 0 1078 74" class="w-full min-w-3xl" aria-hidden="true" :data-picture="operatorMode ?? 'route'">
    <template v-if="operatorMode === 'bus'">
      <path d="M0 70h1078M372 70V24" stroke="var(--color-line-strong)" stroke-width="2" />
      <circle cx="372" cy="18" r="9" fill="var(--color-stripe)" stroke="var(--color-rail-deep)" stroke-width="3" />
      <path d="M90 14q0-8 8-8h178q12 0 15 12l5 22v16q0 5-5 5H95q-5 0-5-5z" fill="var(--color-rail-deep)" />
      <rect v-for="pane in 6" :key="pane" :x="pane * 27 + 72" y="14" width="23" height="18" rx="2" fill="var(--color-paper)" />
      <path d="M263 14h15q5 0 7 7l4 19h-14l-12-8z" fill="var(--color-paper)" />
      <path d="M90 44h206" stroke="var(--color-stripe)" stroke-width="3" />
      <circle v-for="x in [132, 254]" :key="x" :cx="x" cy="60" r="7" fill="var(--color-line-strong)" stroke="var(--color-ink)" stroke-width="6" />
    </template>
    <template v-else-if="operatorMode === 'ferry'">
      <path d="M150 2h20l5 13h-25z" fill="var(--color-stripe)" />
      <path d="M122 14h130l24 26h54l-28 26H100L90 40h24z" fill="var(--color-rail-deep)" />
      <rect v-for="pane in 6" :key="pane" :x="pane * 20 + 112" y="22" width="13" height="10" rx="2" fill="var(--color-paper)" />
      <path d="M93 47h229" stroke="var(--color-stripe)" stroke-width="3" />
      <path :d="`M0 66q11-6 22 0${'t22 0'.repeat(48)}`" fill="none" stroke="var(--color-line-strong)" stroke-width="3" />
    </template>
    <template v-else>
      <path d="M0 50h1078" stroke="var(--color-line-strong)" stroke-width="3" />
      <circle v-for="stop in 6" :key="stop" :cx="stop * 180 - 91" cy="50" r="8" fill="var(--color-stripe)" stroke="var(--color-rail-deep)" stroke-width="4" />
    </template>
  </svg>
</template>
