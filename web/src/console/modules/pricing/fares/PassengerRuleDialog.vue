<script setup lang="ts">
import { reactive } from 'vue'
import { usePricing } from '../context'
import CheckGroup from '../form/CheckGroup.vue'
import DraftDialog from '../form/DraftDialog.vue'
import KindsInput from '../form/KindsInput.vue'
import MoreOptions from '../form/MoreOptions.vue'
import NumberInput from '../form/NumberInput.vue'
import RoundingInput from '../form/RoundingInput.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'
import { fareParts, type PassengerRule } from '../types'
import { useOptions, usePassengerOptions } from '../useOptions'

const { rule, index, save } = defineProps<{ rule?: PassengerRule; index: number; save: (rule: PassengerRule) => Promise<unknown> }>()

const pricing = usePricing()
const options = useOptions()
const passengers = usePassengerOptions()
const value = reactive<PassengerRule>(copyOf(rule ?? { type: 'student', base: 'executed' }))
const parts = reactive<Record<string, number>>({ ...value.parts })
const at = (name: string) => `passenger_rule[${index}].${name}`
</script>

<template>
  <DraftDialog :heading="$t(rule ? 'c.pricing.passengerRules.one' : 'c.pricing.addRule')" :save="() => save({ ...value, parts })" wide>
    <div class="grid grid-cols-2 gap-3 sm:grid-cols-3">
      <SelectInput v-model="value.type" :path="at('type')" :label="$t('c.pricing.passengerType')" :options="passengers()" />
      <NumberInput v-model="value.percent" :path="at('percent')" :label="$t('c.pricing.passengerRules.pays')" :max="100" required />
      <SelectInput v-model="value.base" :path="at('base')" :label="$t('c.pricing.passengerRules.of')" :options="options('amount', ['public', 'executed'])" />
      <KindsInput v-model="value.kinds" :path="at('kinds')" />
      <TextInput v-model="value.valid_from" type="date" :path="at('valid_from')" :label="$t('c.pricing.soldFrom')" />
      <TextInput v-model="value.valid_until" type="date" :path="at('valid_until')" :label="$t('c.pricing.soldUntil')" :error="(value.valid_until ?? '9') < (value.valid_from ?? '') && $t('c.pricing.form.endsEarly')" />
    </div>
    <CheckGroup v-model="value.classes" :path="at('classes')" :label="$t('c.pricing.classes.title')" :hint="$t('c.pricing.noneMeansAny')" :options="pricing.classOptions" />
    <MoreOptions>
      <div class="grid grid-cols-2 gap-3 sm:grid-cols-4">
        <RoundingInput v-model="value.rounding" :path="at('rounding')" />
        <NumberInput v-model="value.floor_percent" :path="at('floor_percent')" :label="$t('c.pricing.limits.floor')" :max="1000" />
        <NumberInput v-model="value.cap_percent" :path="at('cap_percent')" :label="$t('c.pricing.limits.cap')" :max="1000" />
      </div>
      <p class="text-sm text-muted">{{ $t('c.pricing.passengerRules.partsHint') }}</p>
      <div class="grid grid-cols-2 gap-3 sm:grid-cols-5">
        <NumberInput v-for="part in fareParts" :key="part" v-model="parts[part]" :path="at(`parts.${part}`)" :label="$t('c.pricing.inPercent', { label: $t(`c.pricing.option.part.${part}`) })" :max="100" />
      </div>
    </MoreOptions>
  </DraftDialog>
</template>
