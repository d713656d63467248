<script setup lang="ts">
// The tax rates, each with the conditions under which it applies.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import CheckField from '@/console/ui/CheckField.vue'
import ListInput from '../pricing/form/ListInput.vue'
import NumberInput from '../pricing/form/NumberInput.vue'
import RowList from '../pricing/form/RowList.vue'
import TextInput from '../pricing/form/TextInput.vue'
import CountrySelect from './CountrySelect.vue'
import type { Setting, TaxRate } from './api'
import { distanceMaxKm, isRepeatedRate } from './taxRules'

const { setting, home } = defineProps<{ setting: Setting; label: string; home: string }>()
const rates = defineModel<TaxRate[] | undefined>({ required: true })

const { t } = useI18n()
const at = (index: number, name: string) => `${setting.name}[${index}].${name}`
const repeated = computed(() => (rates.value ?? []).map((rate) => isRepeatedRate(rate, rates.value ?? [], home) && t('c.settings.repeatedDate')))
</script>

<template>
  <RowList v-slot="{ row, index }" v-model="rates" :label="label" :add-text="$t('c.settings.addRate')" :create="() => ({ from: '', permille: 0 })" boxed>
    <div class="grid grid-cols-[minmax(0,3fr)_minmax(0,2fr)] items-start gap-2">
      <TextInput v-model="row.from" type="date" :path="at(index, 'from')" :label="$t('c.ui.from')" :error="repeated[index]" required />
      <NumberInput v-model="row.permille" :path="at(index, 'permille')" :label="$t('c.settings.rate')" :decimals="1" :max="setting.max" required />
      <CountrySelect v-model="row.country" :path="at(index, 'country')" :empty-text="$t('c.settings.sellerCountry')" />
      <NumberInput v-model="row.up_to_km" :path="at(index, 'up_to_km')" :label="$t('c.settings.rateDistance')" :min="1" :max="distanceMaxKm" />
      <div class="col-span-2">
        <ListInput v-model="row.products" :path="at(index, 'products')" :label="$t('c.settings.rateProducts')" />
        <CheckField :model-value="row.cross_border === true" :label="$t('c.settings.rateCrossBorder')" @update:model-value="row.cross_border = $event || undefined" />
      </div>
    </div>
  </RowList>
</template>
