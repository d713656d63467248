<script setup lang="ts">
import { computed } from 'vue'
import StatTile from '../../ui/StatTile.vue'
import type { Field, Report } from './reportKinds'
import { rawNumber, useFigures } from './useFigures'

const { report } = defineProps<{ report: Report }>()

const figures = useFigures()
const fields = computed(() => Object.keys(report.totals) as Field[])
</script>

<template>
  <section :aria-label="$t('c.reports.totals')" class="grid grid-cols-2 gap-3 sm:grid-cols-[repeat(auto-fit,minmax(12rem,1fr))]">
    <StatTile
      v-for="field in fields"
      :key="field"
      :label="figures.title(report, field)"
      :value="figures.text(report.totals, field)"
      :data-total="field"
      :data-amount="rawNumber(report.totals[field])"
    />
  </section>
</template>
