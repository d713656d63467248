<script setup lang="ts">
// What children, students and others pay: a plain share, or rules with conditions.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatTile from '@/console/ui/StatTile.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import OrderedSection from '../OrderedSection.vue'
import { usePricing } from '../context'
import { passengerTypes, type PassengerRule } from '../types'
import { useConditionText } from '../useConditionText'
import DiscountsDialog from './DiscountsDialog.vue'
import PassengerRuleDialog from './PassengerRuleDialog.vue'

const { t } = useI18n()
const draft = useWorkingDraft()
const conditions = useConditionText(usePricing().className)
const isEditing = ref(false)
const fares = useCatalogLoad(async (signal) => {
  const [discounts, rules] = await Promise.all([draft.all('discounts', {}, signal), draft.get('fare-rules', undefined, signal)])
  return { discounts, rules }
})

const typeOf = (rule: PassengerRule) => t(`passenger.types.${rule.type}`)
const columns = computed((): Column<PassengerRule>[] => [
  { id: 'type', header: t('c.pricing.passengerType'), text: typeOf },
  { id: 'pays', header: t('c.pricing.price'), text: (rule) => t('c.pricing.passengerRules.share', { percent: rule.percent ?? 100, base: t(`c.pricing.option.amount.${rule.base ?? 'public'}`) }) },
  { id: 'when', header: t('c.pricing.appliesTo'), text: (rule) => conditions.join([...conditions.ofService(rule), conditions.period(rule.valid_from, rule.valid_until)]), secondary: true },
])
const store = (passenger_rule: PassengerRule[], etag: string) => draft.save('fare-rules', undefined, { ...fares.data?.rules, passenger_rule }, etag)
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="fares">
    <PageSection :heading="$t('c.pricing.discounts.title')" :description="$t('c.pricing.discounts.description')">
      <template #actions>
        <UiButton v-if="draft.editable" @click="isEditing = true">{{ $t('c.ui.edit') }}</UiButton>
      </template>
      <div class="grid grid-cols-2 gap-3 sm:grid-cols-4">
        <StatTile v-for="type in passengerTypes" :key="type" :label="$t(`passenger.types.${type}`)" :value="`${data.discounts.find(({ key }) => key === type)?.percent ?? 100}%`" />
      </div>
    </PageSection>
    <DiscountsDialog v-if="isEditing" :discounts="data.discounts" @close="isEditing = false" />
    <OrderedSection
      v-slot="{ row, index, save, close }"
      :heading="$t('c.pricing.passengerRules.title')"
      :description="$t('c.pricing.passengerRules.description')"
      :add-text="$t('c.pricing.addRule')"
      :rows="data.rules.passenger_rule ?? []"
      :columns="columns"
      :name-of="typeOf"
      :etag="data.rules.etag"
      :store="store"
    >
      <PassengerRuleDialog :rule="row" :index="index" :save="save" @close="close" />
    </OrderedSection>
  </AsyncContent>
</template>
