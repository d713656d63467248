<script setup lang="ts">
// The stations outside the seller's country, by country.
import RowList from '../pricing/form/RowList.vue'
import StationList from '../pricing/form/StationList.vue'
import CountrySelect from './CountrySelect.vue'
import type { StationCountry } from './api'

defineProps<{ name: string; label: string }>()
const countries = defineModel<Partial<StationCountry>[] | undefined>({ required: true })
</script>

<template>
  <RowList v-slot="{ row, index }" v-model="countries" :label="label" :add-text="$t('c.settings.addCountry')" :create="() => ({})" boxed>
    <div class="space-y-2">
      <CountrySelect v-model="row.code" :path="`${name}[${index}].code`" />
      <StationList v-model="row.stations" :path="`${name}[${index}].stations`" :label="$t('c.settings.stations')" required />
    </div>
  </RowList>
</template>
