<script setup lang="ts">
import { usePricing } from '../context'
import MoreOptions from '../form/MoreOptions.vue'
import NumberInput from '../form/NumberInput.vue'
import RoundingInput from '../form/RoundingInput.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import type { RefundRules, RefundTier } from '../types'
import { useOptions } from '../useOptions'
import DeadlineExceptions from './DeadlineExceptions.vue'
import FeeBands from './FeeBands.vue'
import LeadInput from './LeadInput.vue'
import { leadMinutes } from './leadTime'

const refund = defineModel<RefundRules>({ required: true })

const pricing = usePricing()
const options = useOptions()
const isRepeated = (tier: RefundTier) => refund.value.tiers?.find(({ at_least }) => leadMinutes(at_least) === leadMinutes(tier.at_least)) !== tier
</script>

<template>
  <div class="space-y-4">
    <FeeBands :refund="refund" />
    <RowList v-slot="{ row }" v-model="refund.tiers" class="max-w-2xl" :label="$t('c.pricing.rules.bands')" :hint="$t('c.pricing.rules.refundHint')" :add-text="$t('c.pricing.rules.addBand')" :create="() => ({ at_least: '', percent: 0 })">
      <div class="grid gap-3 sm:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]">
        <LeadInput v-model="row.at_least" path="refund.tiers" :label="$t('c.pricing.rules.timeLeft')" :error="isRepeated(row) && $t('c.pricing.rules.repeated')" required />
        <NumberInput v-model="row.percent" :label="$t('c.pricing.rules.fee')" :max="100" required />
      </div>
    </RowList>
    <div class="grid max-w-xl gap-3 sm:grid-cols-2">
      <LeadInput v-model="refund.last_moment" path="refund.last_moment" :label="$t('c.pricing.rules.deadline')" without-days />
      <NumberInput v-model="refund.minimum" path="refund.minimum" :label="pricing.inCurrency($t('c.pricing.rules.minimum'))" :decimals="pricing.exponent" />
    </div>
    <MoreOptions>
      <div class="grid gap-3 sm:grid-cols-2 lg:grid-cols-3">
        <RoundingInput v-model="refund.rounding" path="refund.rounding" />
        <SelectInput v-model="refund.days_are" :label="$t('c.pricing.rules.daysAre')" :options="options('daysAre', ['hours', 'calendar'])" />
        <SelectInput v-model="refund.changed_tickets" :label="$t('c.pricing.rules.changedTickets')" :options="options('allowed', ['allowed', 'refused'])" />
        <NumberInput v-model="refund.eight_day_stain_percent" :label="$t('c.pricing.rules.postponedFee')" :max="100" />
        <NumberInput v-model="refund.festival_stain_percent" :label="$t('c.pricing.rules.festivalFee')" :max="100" />
      </div>
      <DeadlineExceptions v-model="refund.last_moment_from" path="refund.last_moment_from" />
    </MoreOptions>
  </div>
</template>
