<script setup lang="ts">
import { reactive } from 'vue'
import type { Entity, Values } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import RowList from '../form/RowList.vue'
import { copyOf } from '../form/nestedForm'
import GroupLimitNotice from './GroupLimitNotice.vue'

const { discounts } = defineProps<{ discounts: Entity<'order-discounts'> }>()

const draft = useWorkingDraft()
const value = reactive<Values['order-discounts']>(copyOf({ return_percent: discounts.return_percent, group: discounts.group }))

function nextGroup() {
  const last = value.group?.at(-1)
  return { passengers_min: (last?.passengers_min ?? 0) + 5, percent: (last?.percent ?? 5) + 5 }
}
const save = () => draft.save('order-discounts', undefined, value, discounts.etag)
</script>

<template>
  <DraftDialog :heading="$t('c.pricing.discounts.title')" :save="save">
    <NumberInput v-model="value.return_percent" path="return_percent" :label="$t('c.pricing.inPercent', { label: $t('c.pricing.discounts.return') })" :hint="$t('c.pricing.discounts.returnHint')" :max="100" />
    <RowList v-slot="{ row, index }" v-model="value.group" :label="$t('c.pricing.discounts.groups')" :add-text="$t('c.pricing.discounts.addGroup')" :create="nextGroup" :max="10">
      <div class="grid grid-cols-2 gap-3">
        <NumberInput v-model="row.passengers_min" :path="`group[${index}].passengers_min`" :label="$t('c.pricing.discounts.passengers')" :min="2" :max="64" required />
        <NumberInput v-model="row.percent" :path="`group[${index}].percent`" :label="$t('c.pricing.discounts.percent')" :min="1" :max="100" required />
      </div>
    </RowList>
    <GroupLimitNotice :groups="value.group" />
  </DraftDialog>
</template>
