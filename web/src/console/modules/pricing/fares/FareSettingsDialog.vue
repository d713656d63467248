<script setup lang="ts">
// Rounding, the limits of the selling price, and whether prices are shown as estimates.
import { reactive } from 'vue'
import CheckField from '@/console/ui/CheckField.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import RoundingInput from '../form/RoundingInput.vue'
import { copyOf } from '../form/nestedForm'

const props = defineProps<{ settings: Entity<'fare-settings'>; rules: Entity<'fare-rules'> }>()

const draft = useWorkingDraft()
const pricing = usePricing()
const rules = copyOf(props.rules)
const settings = reactive({ ...props.settings, assumed: props.settings.assumed === true })
const executed = reactive({ ...rules.executed })

const save = () =>
  draft.apply([
    { collection: 'fare-settings', value: settings, etag: settings.etag },
    { collection: 'fare-rules', value: { ...rules, executed }, etag: rules.etag },
  ])
</script>

<template>
  <DraftDialog :heading="$t('c.pricing.limits.title')" :save="save">
    <NumberInput v-model="settings.rounding_step" path="rounding_step" :label="pricing.inCurrency($t('c.pricing.limits.step'))" :decimals="pricing.exponent" :min="1" :max="1_000_000" required />
    <fieldset class="grid min-w-0 grid-cols-2 gap-3">
      <legend class="mb-1 font-medium">{{ $t('c.pricing.limits.adjusted') }}</legend>
      <RoundingInput v-model="executed.rounding" path="executed.rounding" />
      <NumberInput v-model="executed.floor_percent" path="executed.floor_percent" :label="$t('c.pricing.limits.floor')" :max="1000" />
      <NumberInput v-model="executed.cap_percent" path="executed.cap_percent" :label="$t('c.pricing.limits.cap')" :min="1" :max="1000" />
    </fieldset>
    <CheckField v-model="settings.assumed" :label="$t('c.pricing.limits.assumed')" />
  </DraftDialog>
</template>
