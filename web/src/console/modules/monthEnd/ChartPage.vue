<script setup lang="ts">
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import { monthEndApi } from './api'
import ChartForm from './ChartForm.vue'

const chart = useResource((signal) => monthEndApi.chart(signal))
</script>

<template>
  <ConsolePage :description="$t('c.monthEnd.chart.description')" :back="{ to: '/month-end', text: $t('c.monthEnd.title') }">
    <AsyncContent v-slot="{ data }" :of="chart"><ChartForm :chart="data" /></AsyncContent>
  </ConsolePage>
</template>
