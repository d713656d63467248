<script setup lang="ts">
// The multipliers of the fares, and the rounding and limits of the result.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import DetailList from '@/console/ui/DetailList.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import OrderedSection from '../OrderedSection.vue'
import { usePricing } from '../context'
import type { Multiplier } from '../types'
import { useConditionText } from '../useConditionText'
import FareSettingsDialog from './FareSettingsDialog.vue'
import MultiplierDialog from './MultiplierDialog.vue'
import { weekdayName } from './weekdays'

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const conditions = useConditionText(pricing.className)
const rules = useCatalogLoad((signal) => draft.get('fare-rules', undefined, signal))
const isEditing = ref(false)

function rangeText(key: string, range: Multiplier['days_ahead'], scale = 1) {
  const ends = [range?.from !== undefined && `≥ ${range.from / scale}`, range?.until !== undefined && `< ${range.until / scale}`]
  return range && t(`c.pricing.condition.${key}`, { range: ends.filter(Boolean).join(', ') })
}

const whenText = (each: Multiplier) =>
  conditions.join([
    ...conditions.ofService(each),
    ...(each.travel ?? []).map(({ from, until }) => conditions.period(from, until)),
    [...(each.weekdays ?? '')].map(weekdayName).join(' '),
    each.departs && `${each.departs.from}–${each.departs.until}`,
    rangeText('ahead', each.days_ahead),
    rangeText('load', each.load_permille, 10),
  ])
const nameOf = (each: Multiplier) => each.name ?? each.group
const columns = computed((): Column<Multiplier>[] => [
  { id: 'name', header: t('c.pricing.name'), text: nameOf },
  { id: 'group', header: t('c.pricing.multipliers.group'), secondary: true },
  { id: 'when', header: t('c.pricing.appliesTo'), text: whenText, secondary: true },
  { id: 'percent', header: t('c.pricing.price'), text: ({ permille }) => `× ${permille / 10}%`, numeric: true },
])
const store = (multiplier: Multiplier[], etag: string) => draft.save('fare-rules', undefined, { ...rules.data, multiplier }, etag)

const settings = computed(() => [
  { label: t('c.pricing.limits.step'), value: pricing.money(pricing.fareSettings?.rounding_step ?? 0) },
  { label: t('c.pricing.limits.floor'), value: rules.data?.executed?.floor_percent },
  { label: t('c.pricing.limits.cap'), value: rules.data?.executed?.cap_percent },
  { label: t('c.pricing.limits.assumed'), value: t(pricing.fareSettings?.assumed ? 'c.ui.yes' : 'c.ui.no') },
])
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="rules">
    <OrderedSection
      v-slot="{ row, index, save, close }"
      :heading="$t('c.pricing.multipliers.title')"
      :description="$t('c.pricing.multipliers.description')"
      :add-text="$t('c.pricing.multipliers.add')"
      :rows="data.multiplier ?? []"
      :columns="columns"
      :name-of="nameOf"
      :etag="data.etag"
      :store="store"
    >
      <MultiplierDialog :multiplier="row" :index="index" :save="save" @close="close" />
    </OrderedSection>
    <PageSection :heading="$t('c.pricing.limits.title')">
      <template #actions>
        <UiButton v-if="draft.editable" @click="isEditing = true">{{ $t('c.ui.edit') }}</UiButton>
      </template>
      <DetailList :items="settings" />
    </PageSection>
    <FareSettingsDialog v-if="isEditing && pricing.fareSettings" :settings="pricing.fareSettings" :rules="data" @close="isEditing = false" />
  </AsyncContent>
</template>
