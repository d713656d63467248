<script setup lang="ts">
// The segments that cross a border, each with its distance in each country.
import RowList from '../pricing/form/RowList.vue'
import StationList from '../pricing/form/StationList.vue'
import CrossingDistances from './CrossingDistances.vue'
import type { BorderCrossing } from './api'

defineProps<{ name: string; label: string; home: string }>()
const crossings = defineModel<Partial<BorderCrossing>[] | undefined>({ required: true })
</script>

<template>
  <RowList v-slot="{ row, index }" v-model="crossings" :label="label" :add-text="$t('c.settings.addCrossing')" :create="() => ({})" boxed>
    <div class="space-y-2">
      <StationList v-model="row.between" :path="`${name}[${index}].between`" :label="$t('c.settings.crossingStations')" :exactly="2" required />
      <CrossingDistances v-model="row.km" :path="`${name}[${index}].km`" :home="home" />
    </div>
  </RowList>
</template>
