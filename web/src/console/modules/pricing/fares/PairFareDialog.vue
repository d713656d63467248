<script setup lang="ts">
import { reactive } from 'vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import StationInput from '../form/StationInput.vue'
import ClassAndKind from './ClassAndKind.vue'

const { entity } = defineProps<{ entity?: Entity<'fares'> }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const value = reactive<Partial<Values['fares']>>({ ...entity })
const save = () => draft.save('fares', entity?.key ?? keyOf(value.from, value.to, value.class, value.kind?.trim()), { amount: value.amount ?? 0 }, entity?.etag)
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.pairs.one' : 'c.pricing.pairs.add')" :save="save">
    <fieldset :disabled="!!entity" class="grid min-w-0 grid-cols-2 gap-3">
      <StationInput v-model="value.from" path="from" :label="$t('c.pricing.from')" />
      <StationInput v-model="value.to" path="to" :label="$t('c.pricing.to')" />
      <ClassAndKind v-model:place-class="value.class" v-model:kind="value.kind" />
    </fieldset>
    <NumberInput v-model="value.amount" path="amount" :label="pricing.inCurrency($t('c.pricing.price'))" :decimals="pricing.exponent" :min="1" required />
  </DraftDialog>
</template>
