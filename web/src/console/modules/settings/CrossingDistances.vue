<script setup lang="ts">
// The kilometres of a crossing by country. The model is an object, which is edited as rows.
import { ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import NumberInput from '../pricing/form/NumberInput.vue'
import RowList from '../pricing/form/RowList.vue'
import CountrySelect from './CountrySelect.vue'
import { distanceMaxKm } from './taxRules'

interface Part {
  country?: string
  km?: number
}

const { home } = defineProps<{ path: string; home: string }>()
const distances = defineModel<Record<string, number> | undefined>({ required: true })

const { t } = useI18n()
const parts = ref<Part[] | undefined>(distances.value ? Object.entries(distances.value).map(([country, km]) => ({ country, km })) : [{ country: home }, {}])
const isRepeated = (part: Part) => part.country !== undefined && parts.value?.find(({ country }) => country === part.country) !== part && t('c.settings.repeatedCountry')

watch(parts, (now = []) => (distances.value = Object.fromEntries(now.map(({ country = '', km = 0 }) => [country, km]))), { deep: true })
</script>

<template>
  <RowList v-slot="{ row }" v-model="parts" :label="$t('c.settings.crossingDistances')" :add-text="$t('c.settings.addCountry')" :create="() => ({})" :max="10">
    <div class="grid grid-cols-[minmax(0,2fr)_minmax(0,1fr)] items-start gap-2">
      <CountrySelect v-model="row.country" />
      <NumberInput v-model="row.km" :path="`${path}.${row.country}`" :label="$t('c.settings.km')" :min="1" :max="distanceMaxKm" :error="isRepeated(row)" required />
    </div>
  </RowList>
</template>
