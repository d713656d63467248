<script setup lang="ts">
// The share of the adult price that each passenger type pays.
import { reactive } from 'vue'
import type { Edit, Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import { passengerTypes } from '../types'

const { discounts } = defineProps<{ discounts: Entity<'discounts'>[] }>()

const draft = useWorkingDraft()
const rows = reactive(
  passengerTypes.map((type) => {
    const stored = discounts.find(({ key }) => key === type)
    return { type, etag: stored?.etag, before: stored?.percent ?? 100, percent: (stored?.percent ?? 100) as number | undefined }
  }),
)

async function save() {
  const edits = rows.filter(({ percent, before }) => percent !== before).map(({ type, percent = 100, etag }): Edit => ({ collection: 'discounts', key: type, value: { percent }, etag }))
  if (edits.length) await draft.apply(edits)
}
</script>

<template>
  <DraftDialog :heading="$t('c.pricing.discounts.title')" :save="save">
    <p class="text-muted">{{ $t('c.pricing.discounts.description') }}</p>
    <div class="grid grid-cols-2 gap-3">
      <NumberInput v-for="row in rows" :key="row.type" v-model="row.percent" :label="$t('c.pricing.inPercent', { label: $t(`passenger.types.${row.type}`) })" :max="100" required />
    </div>
  </DraftDialog>
</template>
