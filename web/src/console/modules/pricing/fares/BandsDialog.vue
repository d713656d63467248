<script setup lang="ts">
// A table of prices by distance band. A price may consist of parts, on which passenger rules act separately.
import { reactive, ref } from 'vue'
import CheckField from '@/console/ui/CheckField.vue'
import { keyOf } from '../../catalog/api'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import { berthLevels, fareParts } from '../types'
import { useOptions } from '../useOptions'
import ClassAndKind from './ClassAndKind.vue'

type Band = Values['bands']['rows'][number]
type Row = Partial<Omit<Band, 'parts'>> & { parts: NonNullable<Band['parts']> }

const { entity } = defineProps<{ entity?: Entity<'bands'> }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const options = useOptions()
const key = reactive({ class: entity?.class, kind: entity?.kind, berth: entity?.berth })
const rows = ref<Row[] | undefined>(entity?.rows.map((band) => ({ ...band, parts: { ...(band.parts ?? { seat: band.amount }) } })) ?? [{ km_from: 1, parts: {} }])
const hasParts = ref(entity?.rows.some(({ parts }) => parts) ?? false)
const startOf = (index: number) => (index === 0 ? 0 : (rows.value?.[index - 1]?.km_to ?? 0) + 1)
const newRow = (): Row => ({ km_from: startOf(rows.value?.length ?? 0) || 1, parts: {} })

function save() {
  const bands = (rows.value ?? []).map(({ km_from = 0, km_to = 0, amount, parts }) => ({ km_from, km_to, ...(hasParts.value ? { parts } : { amount }) }))
  return draft.save('bands', entity?.key ?? keyOf(key.class, key.kind?.trim(), key.berth), { rows: bands }, entity?.etag)
}
</script>

<template>
  <DraftDialog :heading="$t(entity ? 'c.pricing.bands.one' : 'c.pricing.bands.add')" :save="save" wide>
    <fieldset :disabled="!!entity" class="grid min-w-0 grid-cols-2 gap-3 sm:grid-cols-3">
      <ClassAndKind v-model:place-class="key.class" v-model:kind="key.kind" />
      <SelectInput v-model="key.berth" path="berth" :label="$t('c.pricing.berth')" :options="[{ value: '', text: $t('c.pricing.any') }, ...options('berth', berthLevels)]" />
    </fieldset>
    <CheckField v-model="hasParts" :label="$t('c.pricing.bands.inParts')" />
    <RowList v-slot="{ row, index }" v-model="rows" :label="$t('c.pricing.bands.rows')" :add-text="$t('c.pricing.bands.addRow')" :create="newRow" :max="10_000">
      <div class="grid grid-cols-3 gap-2" :class="{ 'md:grid-cols-7': hasParts }">
        <NumberInput v-model="row.km_from" :path="`rows[${index}].km_from`" :label="$t('c.pricing.bands.fromKm')" :min="startOf(index)" :max="1_000_000" required />
        <NumberInput v-model="row.km_to" :path="`rows[${index}].km_to`" :label="$t('c.pricing.bands.toKm')" :min="row.km_from" :max="1_000_000" required />
        <template v-if="hasParts">
          <NumberInput v-for="part in fareParts" :key="part" v-model="row.parts[part]" :path="part === 'seat' ? `rows[${index}].parts` : undefined" :label="$t(`c.pricing.option.part.${part}`)" :decimals="pricing.exponent" />
        </template>
        <NumberInput v-else v-model="row.amount" :path="`rows[${index}].amount`" :label="pricing.inCurrency($t('c.pricing.price'))" :decimals="pricing.exponent" :min="1" required />
      </div>
    </RowList>
  </DraftDialog>
</template>
