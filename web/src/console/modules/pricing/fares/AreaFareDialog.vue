<script setup lang="ts">
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import SelectInput from '../form/SelectInput.vue'

const { entity } = defineProps<{ entity?: Entity<'area-fares'> }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const value = reactive<Partial<Values['area-fares']>>({ ...entity })
const areas = useCatalogLoad((signal) => draft.all('areas', {}, signal))
const any = { value: '', text: t('c.pricing.any') }
const areaOptions = computed(() => [any, ...(areas.data ?? []).map(({ name = '' }) => ({ value: name, text: name }))])
const save = () => draft.save('area-fares', entity?.key ?? keyOf(value.from, value.to, value.class, value.type), { amount: value.amount ?? 0 }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.areas.fare' : 'c.pricing.areas.addFare')" :save="save">
    <fieldset :disabled="!!entity" class="grid min-w-0 grid-cols-2 gap-3">
      <SelectInput v-model="value.from" path="from" :label="$t('c.pricing.areas.from')" :options="areaOptions" />
      <SelectInput v-model="value.to" path="to" :label="$t('c.pricing.areas.to')" :options="areaOptions" />
      <SelectInput v-model="value.class" path="class" :label="$t('c.pricing.class')" :options="[any, ...pricing.classOptions]" />
      <SelectInput v-model="value.type" path="type" :label="$t('c.pricing.passengerType')" :options="[any, ...pricing.typeOptions]" />
    </fieldset>
    <NumberInput v-model="value.amount" path="amount" :label="pricing.inCurrency($t('c.pricing.price'))" :decimals="pricing.exponent" :min="1" required />
  </DraftDialog>
</template>
