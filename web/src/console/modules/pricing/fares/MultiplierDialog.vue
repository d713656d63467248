<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePricing } from '../context'
import CheckGroup from '../form/CheckGroup.vue'
import DraftDialog from '../form/DraftDialog.vue'
import KindsInput from '../form/KindsInput.vue'
import ListInput from '../form/ListInput.vue'
import MoreOptions from '../form/MoreOptions.vue'
import NumberInput from '../form/NumberInput.vue'
import PeriodList from '../form/PeriodList.vue'
import SelectInput from '../form/SelectInput.vue'
import TextInput from '../form/TextInput.vue'
import { copyOf } from '../form/nestedForm'
import type { Multiplier } from '../types'
import { useOptions } from '../useOptions'
import { weekdayOptions } from './weekdays'

const { multiplier, index, save } = defineProps<{ multiplier?: Multiplier; index: number; save: (multiplier: Multiplier) => Promise<unknown> }>()

const { t } = useI18n()
const pricing = usePricing()
const options = useOptions()
const value = reactive<Multiplier>(copyOf(multiplier ?? { group: t('c.pricing.multipliers.usualGroup'), permille: 1100 }))
const weekdays = ref(value.weekdays ? [...value.weekdays] : undefined)
// A time input cannot show 24:00, which is also what an empty end means.
const departs = reactive<{ from?: string; until?: string }>({ from: value.departs?.from, until: value.departs?.until.replace(/^24:00$/, '') })
const ahead = reactive({ ...value.days_ahead })
const load = reactive({ ...value.load_permille })
const at = (name: string) => `multiplier[${index}].${name}`
const isBackwards = <End extends string | number>({ from, until }: { from?: End; until?: End }) =>
  from !== undefined && until !== undefined && until !== '' && until <= from && t('c.pricing.form.emptyRange')

const submit = () =>
  save({
    ...value,
    weekdays: weekdays.value?.join(''),
    departs: departs.from || departs.until ? { from: departs.from || '00:00', until: departs.until || '24:00' } : undefined,
    days_ahead: ahead,
    load_permille: load,
  })
</script>

<template>
  <DraftDialog :heading="$t(multiplier ? 'c.pricing.multipliers.one' : 'c.pricing.multipliers.add')" :save="submit" wide>
    <div class="grid gap-3 sm:grid-cols-3">
      <TextInput v-model="value.name" :path="at('name')" :label="$t('c.pricing.name')" />
      <NumberInput v-model="value.permille" :path="at('permille')" :label="$t('c.pricing.multipliers.percent')" :hint="$t('c.pricing.multipliers.percentHint')" :decimals="1" :max="5000" required />
      <TextInput v-model="value.group" :path="at('group')" :label="$t('c.pricing.multipliers.group')" :hint="$t('c.pricing.multipliers.groupHint')" required />
    </div>
    <CheckGroup v-model="weekdays" :path="at('weekdays')" :label="$t('c.pricing.multipliers.weekdays')" :hint="$t('c.pricing.noneMeansAny')" :options="weekdayOptions()" />
    <PeriodList v-model="value.travel" :path="at('travel')" :label="$t('c.pricing.multipliers.travel')" />
    <div class="grid grid-cols-2 gap-3">
      <TextInput v-model="departs.from" type="time" :path="at('departs.from')" :label="$t('c.pricing.multipliers.departsFrom')" />
      <TextInput v-model="departs.until" type="time" :path="at('departs.until')" :label="$t('c.pricing.multipliers.departsBefore')" :error="isBackwards(departs)" />
      <NumberInput v-model="ahead.from" :label="$t('c.pricing.multipliers.aheadFrom')" :max="1_000_000" />
      <NumberInput v-model="ahead.until" :label="$t('c.pricing.multipliers.aheadBelow')" :max="1_000_000" :error="isBackwards(ahead)" />
      <NumberInput v-model="load.from" :label="$t('c.pricing.multipliers.loadFrom')" :decimals="1" :max="1000" />
      <NumberInput v-model="load.until" :label="$t('c.pricing.multipliers.loadBelow')" :decimals="1" :max="1_000_000" :error="isBackwards(load)" />
    </div>
    <MoreOptions>
      <div class="grid gap-3 sm:grid-cols-3">
        <KindsInput v-model="value.kinds" :path="at('kinds')" />
        <ListInput v-model="value.numbers" :path="at('numbers')" :label="$t('c.pricing.numbers')" :hint="$t('c.pricing.patternHint')" />
        <SelectInput v-model="value.on" :path="at('on')" :label="$t('c.pricing.multipliers.on')" :options="options('amount', ['executed', 'public'])" />
      </div>
      <CheckGroup v-model="value.classes" :path="at('classes')" :label="$t('c.pricing.classes.title')" :hint="$t('c.pricing.noneMeansAny')" :options="pricing.classOptions" />
    </MoreOptions>
  </DraftDialog>
</template>
