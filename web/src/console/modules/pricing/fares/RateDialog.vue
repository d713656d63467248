<script setup lang="ts">
import { reactive } from 'vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import ClassAndKind from './ClassAndKind.vue'

const { entity } = defineProps<{ entity?: Entity<'rates'> }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const value = reactive<Partial<Values['rates']>>({ ...entity })
const save = () =>
  draft.save('rates', entity?.key ?? keyOf(value.class, value.kind?.trim()), { minor_per_1000_km: value.minor_per_1000_km ?? 0, minimum: value.minimum }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.rates.one' : 'c.pricing.rates.add')" :save="save">
    <fieldset :disabled="!!entity" class="grid min-w-0 grid-cols-2 gap-3"><ClassAndKind v-model:place-class="value.class" v-model:kind="value.kind" /></fieldset>
    <div class="grid grid-cols-2 gap-3">
      <NumberInput v-model="value.minor_per_1000_km" path="minor_per_1000_km" :label="pricing.inCurrency($t('c.pricing.rates.perKm'))" :decimals="pricing.exponent + 3" :min="1" required />
      <NumberInput v-model="value.minimum" path="minimum" :label="pricing.inCurrency($t('c.pricing.rates.minimum'))" :decimals="pricing.exponent" />
    </div>
  </DraftDialog>
</template>
