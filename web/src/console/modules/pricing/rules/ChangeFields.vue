<script setup lang="ts">
import { usePricing } from '../context'
import MoreOptions from '../form/MoreOptions.vue'
import NumberInput from '../form/NumberInput.vue'
import RoundingInput from '../form/RoundingInput.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import type { ChangeRules } from '../types'
import { useOptions } from '../useOptions'
import DeadlineExceptions from './DeadlineExceptions.vue'
import LeadInput from './LeadInput.vue'

defineProps<{ festivals: string[] }>()
const change = defineModel<ChangeRules>({ required: true })

const pricing = usePricing()
const options = useOptions()
</script>

<template>
  <div class="space-y-4">
    <RowList v-slot="{ row, index }" v-model="change.tiers" :label="$t('c.pricing.rules.bands')" :hint="$t('c.pricing.rules.changeHint')" :add-text="$t('c.pricing.rules.addBand')" :create="() => ({ percent: 0 })" ordered boxed>
      <div class="grid gap-3 sm:grid-cols-2 xl:grid-cols-[1fr_1.3fr_1fr_0.6fr_1fr]">
        <SelectInput v-model="row.when" :label="$t('c.pricing.rules.when')" :options="options('when', ['before_departure', 'after_departure'])" />
        <LeadInput v-if="row.when !== 'after_departure'" v-model="row.at_least" :path="`change.tiers[${index}].at_least`" :label="$t('c.pricing.rules.timeLeft')" />
        <span v-else class="max-sm:hidden" />
        <SelectInput v-model="row.to_day" :label="$t('c.pricing.rules.toDay')" :options="options('toDay', ['any', 'not_later', 'later'])" />
        <NumberInput v-model="row.percent" :path="`change.tiers[${index}].percent`" :label="$t('c.pricing.rules.fee')" :max="100" required />
        <SelectInput v-model="row.base" :label="$t('c.pricing.rules.feeBase')" :options="options('feeBase', ['lower', 'old', 'difference'])" />
      </div>
    </RowList>
    <div class="grid gap-3 sm:grid-cols-2 lg:grid-cols-3">
      <SelectInput v-model="change.times" :label="$t('c.pricing.rules.times')" :options="options('times', ['once', 'any', 'never'])" />
      <LeadInput v-model="change.last_moment" path="change.last_moment" :label="$t('c.pricing.rules.deadline')" without-days />
      <SelectInput v-model="change.after_departure" :label="$t('c.pricing.rules.afterDeparture')" :options="options('afterDeparture', ['refused', 'until_day_ends'])" />
      <SelectInput v-model="change.boarding_station" :label="$t('c.pricing.rules.boardingStation')" :options="options('station', ['kept', 'free'])" />
      <SelectInput v-model="change.destination" :label="$t('c.pricing.rules.destination')" :options="options('station', ['kept', 'free'])" />
      <LeadInput v-if="change.destination === 'free'" v-model="change.destination_at_least" path="change.destination_at_least" :label="$t('c.pricing.rules.destinationUntil')" />
    </div>
    <MoreOptions>
      <div class="grid gap-3 sm:grid-cols-2 lg:grid-cols-3">
        <RoundingInput v-model="change.rounding" path="change.rounding" />
        <SelectInput v-model="change.cheaper" :label="$t('c.pricing.rules.cheaper')" :options="options('cheaper', ['whole', 'by_refund_tiers'])" />
        <template v-if="change.cheaper === 'by_refund_tiers'">
          <NumberInput v-model="change.difference_percent_departed" :label="$t('c.pricing.rules.differenceDeparted')" :max="100" />
          <NumberInput v-model="change.difference_minimum" :label="pricing.inCurrency($t('c.pricing.rules.differenceMinimum'))" :decimals="pricing.exponent" />
        </template>
        <LeadInput v-model="change.stain_at_least" path="change.stain_at_least" :label="$t('c.pricing.rules.postponed')" />
        <SelectInput v-model="change.festival" path="change.festival" :label="$t('c.pricing.festivals.one')" :options="[{ value: '', text: $t('c.pricing.none') }, ...festivals.map((value) => ({ value, text: value }))]" />
      </div>
      <p class="text-sm text-muted">{{ $t('c.pricing.rules.flagsHint') }}</p>
      <DeadlineExceptions v-model="change.last_moment_from" path="change.last_moment_from" />
    </MoreOptions>
  </div>
</template>
