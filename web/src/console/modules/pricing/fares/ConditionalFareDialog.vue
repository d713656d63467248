<script setup lang="ts">
import { ref } from 'vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'

const { entity } = defineProps<{ entity: Entity<'conditional-fares'>; name: string }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const amount = ref<number | undefined>(entity.amount)
const save = () => draft.save('conditional-fares', entity.key, { amount: amount.value ?? 0 }, entity.etag)
</script>

<template>
  <DraftDialog :heading="name" :save="save">
    <NumberInput v-model="amount" path="amount" :label="pricing.inCurrency($t('c.pricing.price'))" :decimals="pricing.exponent" :min="1" required />
  </DraftDialog>
</template>
