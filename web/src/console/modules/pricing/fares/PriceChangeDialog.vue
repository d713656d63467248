<script setup lang="ts">
// Lets the draft's prices start on a day, and can raise or lower all of them at once.
import { reactive } from 'vue'
import { useWorkingDraft } from '../../catalog/workingDraft'
import { usePricing } from '../context'
import DraftDialog from '../form/DraftDialog.vue'
import NumberInput from '../form/NumberInput.vue'
import TextInput from '../form/TextInput.vue'
import { raisedPrices } from './raisedPrices'

const editsPerRequest = 1000

const draft = useWorkingDraft()
const pricing = usePricing()
const value = reactive<{ from?: string; permille?: number; step?: number }>({ step: pricing.fareSettings?.rounding_step })

// A second attempt may replace the price change that the first one saved, but no other.
const savedHere = new Map<string, string>()

async function save() {
  const from = value.from ?? ''
  const { etag } = await draft.save('fare-periods', from, { permille: value.permille, rounding_step: value.step }, savedHere.get(from))
  savedHere.set(from, etag)
  if (!value.permille) return
  const [fares, areaFares, conditional, rates, bands] = await Promise.all([draft.all('fares'), draft.all('area-fares'), draft.all('conditional-fares'), draft.all('rates'), draft.all('bands')])
  // A price that the draft has set already stays, so a second attempt raises none twice.
  const unedited = <Row extends { edit: unknown }>(rows: Row[]): Row[] => rows.filter(({ edit }) => !edit)
  const edits = raisedPrices({ fares: unedited(fares), 'area-fares': unedited(areaFares), 'conditional-fares': unedited(conditional), rates: unedited(rates), bands: unedited(bands) }, value.permille, value.step ?? 1)
  for (let first = 0; first < edits.length; first += editsPerRequest) await draft.apply(edits.slice(first, first + editsPerRequest))
}
</script>

<template>
  <DraftDialog :heading="$t('c.pricing.dated.schedule')" :save="save">
    <p>{{ $t('c.pricing.dated.explanation') }}</p>
    <TextInput v-model="value.from" path="from" type="date" :label="$t('c.pricing.dated.from')" required />
    <div class="grid grid-cols-2 gap-3">
      <NumberInput v-model="value.permille" path="permille" :label="$t('c.pricing.dated.percent')" :hint="$t('c.pricing.dated.percentHint')" :decimals="1" :max="2000" />
      <NumberInput v-model="value.step" path="step" :label="pricing.inCurrency($t('c.pricing.limits.step'))" :decimals="pricing.exponent" :min="1" :max="1_000_000" />
    </div>
  </DraftDialog>
</template>
