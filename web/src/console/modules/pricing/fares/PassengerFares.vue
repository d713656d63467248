<script setup lang="ts">
// The passenger types, and what they pay: a plain share, or rules with conditions.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import OrderedSection from '../OrderedSection.vue'
import RowActions from '../RowActions.vue'
import { nameOf, usePricing } from '../context'
import type { PassengerRule } from '../types'
import { useConditionText } from '../useConditionText'
import PassengerRuleDialog from './PassengerRuleDialog.vue'
import PassengerTypeDialog from './PassengerTypeDialog.vue'

type PassengerType = Entity<'passenger-types'>

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = usePricing()
const conditions = useConditionText(pricing.className)
const open = shallowRef<{ entity?: PassengerType }>()
const rules = useCatalogLoad((signal) => draft.get('fare-rules', undefined, signal))

function requirements({ age_min: from, age_max: until, proof_zh, proof_en, needs_companion, trips_per_year: count }: PassengerType) {
  const ages = from != null && until != null ? 'between' : from != null ? 'from' : until != null && 'until'
  const proof = nameOf({ name_zh: proof_zh, name_en: proof_en, key: '' })
  const parts = [ages && t(`c.pricing.types.ages.${ages}`, { from, until }), proof, needs_companion && t('c.pricing.option.companion.needed'), count && t('c.pricing.types.tripCount', { count }, count)]
  return parts.filter(Boolean).join(' · ')
}

const typeColumns = computed((): Column<PassengerType>[] => [
  { id: 'name', header: t('c.pricing.name'), text: nameOf },
  { id: 'percent', header: t('c.pricing.price'), text: ({ percent }) => `${percent}%` },
  { id: 'requirements', header: t('c.pricing.types.requirements'), text: requirements, secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])

const typeOf = (rule: PassengerRule) => pricing.typeName(rule.type)
const columns = computed((): Column<PassengerRule>[] => [
  { id: 'type', header: t('c.pricing.passengerType'), text: typeOf },
  { id: 'pays', header: t('c.pricing.price'), text: (rule) => t('c.pricing.passengerRules.share', { percent: rule.percent ?? 100, base: t(`c.pricing.option.amount.${rule.base ?? 'public'}`) }) },
  { id: 'when', header: t('c.pricing.appliesTo'), text: (rule) => conditions.join([...conditions.ofService(rule), conditions.period(rule.valid_from, rule.valid_until)]), secondary: true },
])
const store = (passenger_rule: PassengerRule[], etag: string) => draft.save('fare-rules', undefined, { ...rules.data, passenger_rule }, etag)
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="rules">
    <PageSection :heading="$t('c.pricing.types.title')" :description="$t('c.pricing.types.description')" flush>
      <template #actions>
        <UiButton v-if="draft.editable" @click="open = {}">{{ $t('c.pricing.types.add') }}</UiButton>
      </template>
      <DataTable :label="$t('c.pricing.types.title')" :columns="typeColumns" :rows="pricing.types" :row-key="(row) => row.key">
        <template #actions="{ row }">
          <RowActions :name="nameOf(row)" :edited="row.edit" :remove="row.key === 'adult' ? undefined : () => draft.remove('passenger-types', row.key, row.etag)" @edit="open = { entity: row }" />
        </template>
      </DataTable>
    </PageSection>
    <PassengerTypeDialog v-if="open" :entity="open.entity" @close="open = undefined" />
    <OrderedSection
      v-slot="{ row, index, save, close }"
      :heading="$t('c.pricing.passengerRules.title')"
      :description="$t('c.pricing.passengerRules.description')"
      :add-text="$t('c.pricing.addRule')"
      :rows="data.passenger_rule ?? []"
      :columns="columns"
      :name-of="typeOf"
      :etag="data.etag"
      :store="store"
    >
      <PassengerRuleDialog :rule="row" :index="index" :save="save" @close="close" />
    </OrderedSection>
  </AsyncContent>
</template>
