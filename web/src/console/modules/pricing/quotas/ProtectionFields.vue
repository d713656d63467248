<script setup lang="ts">
// One protection of a quota plan: how many seats, for whom, and when they are released.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { usePricing } from '../context'
import CheckGroup from '../form/CheckGroup.vue'
import NumberInput from '../form/NumberInput.vue'
import RowList from '../form/RowList.vue'
import SelectInput from '../form/SelectInput.vue'
import StationList from '../form/StationList.vue'
import type { Protection } from '../types'
import { salesChannels, useChannelName } from './channels'

defineProps<{ path: string }>()
const protection = defineModel<Protection>({ required: true })

const { t } = useI18n()
const pricing = usePricing()
const channelName = useChannelName()
const channels = [...new Set([...salesChannels, ...(protection.value.channels ?? [])])].map((value) => ({ value, text: channelName(value) }))
const isForNobody = computed(() => !protection.value.min_segments && !protection.value.boards_at?.length && !protection.value.channels?.length)
const previous = (index: number) => protection.value.release?.[index - 1]
const isTooEarly = (hours: number, index: number) => hours >= (previous(index)?.hours ?? Infinity) && t('c.pricing.quotas.hoursFall')
</script>

<template>
  <div class="space-y-3">
    <div class="grid grid-cols-2 gap-3 sm:grid-cols-3">
      <SelectInput v-model="protection.class" class="max-sm:col-span-2" :path="`${path}.class`" :label="$t('c.pricing.class')" :options="[{ value: '', text: $t('c.pricing.quotas.everyClass') }, ...pricing.classOptions]" />
      <NumberInput v-model="protection.seats" :path="`${path}.seats`" :label="$t('c.pricing.quotas.seats')" :max="60_000" :error="!protection.seats && !protection.percent && $t('c.pricing.quotas.amountMissing')" />
      <NumberInput v-model="protection.percent" :path="`${path}.percent`" :label="$t('c.pricing.quotas.percent')" :max="100" />
    </div>
    <div class="grid gap-3 sm:grid-cols-3">
      <NumberInput v-model="protection.min_segments" :path="`${path}.min_segments`" :label="$t('c.pricing.quotas.minSegments')" :max="1000" :error="isForNobody && $t('c.pricing.quotas.whoMissing')" />
      <StationList v-model="protection.boards_at" :path="`${path}.boards_at`" :label="$t('c.pricing.boardsAt')" />
      <StationList v-model="protection.part" :path="`${path}.part`" :label="$t('c.pricing.quotas.part')" :exactly="2" />
    </div>
    <CheckGroup v-model="protection.channels" :path="`${path}.channels`" :label="$t('c.pricing.quotas.channels')" :options="channels" />
    <RowList v-slot="{ row, index }" v-model="protection.release" :label="$t('c.pricing.quotas.releases')" :add-text="$t('c.pricing.quotas.addRelease')" :create="() => ({ hours: 24, left_percent: 0 })" :max="20">
      <div class="grid gap-3 sm:grid-cols-2">
        <NumberInput v-model="row.hours" :path="`${path}.release[${index}].hours`" :label="$t('c.pricing.quotas.hours')" :max="9600" :error="isTooEarly(row.hours, index)" required />
        <NumberInput v-model="row.left_percent" :path="`${path}.release[${index}].left_percent`" :label="$t('c.pricing.quotas.left')" :max="previous(index)?.left_percent ?? 100" required />
      </div>
    </RowList>
  </div>
</template>
