<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import EntitySection from '../EntitySection.vue'
import PricingPage from '../PricingPage.vue'
import { providePricing } from '../context'
import FormationDialog from './FormationDialog.vue'
import FormationRulesDialog from './FormationRulesDialog.vue'
import { totalPlaces, useCapacityText } from './useCapacity'

const { t } = useI18n()
const draft = useWorkingDraft()
const pricing = providePricing()
const capacityText = useCapacityText(pricing.className)
const showsRules = ref(false)

const parts = useCatalogLoad(async (signal) => {
  const [coaches, rules] = await Promise.all([draft.all('coach-layouts', {}, signal), draft.get('formation-rules', undefined, signal)])
  return { layouts: new Map(coaches.map(({ type = '', blocks }) => [type, blocks])), rules }
})
const blocksOf = (row: Entity<'formations'>) => row.coaches.flatMap(({ type }) => parts.data?.layouts.get(type) ?? [])

const columns = computed((): Column<Entity<'formations'>>[] => [
  { id: 'name', header: t('c.pricing.name'), sortable: true },
  { id: 'coaches', header: t('c.pricing.formations.coaches'), text: (row) => row.coaches.length, numeric: true, sortable: true, secondary: true },
  { id: 'places', header: t('c.pricing.seats.total'), text: (row) => totalPlaces(blocksOf(row)), numeric: true, sortable: true },
  { id: 'classes', header: t('c.pricing.formations.byClass'), text: (row) => capacityText(blocksOf(row)), secondary: true },
])
</script>

<template>
  <PricingPage :description="$t('c.pricing.formations.description')">
    <AsyncContent v-slot="{ data }" :of="parts">
      <EntitySection v-slot="{ entity, isCopy, close }" collection="formations" :heading="$t('c.pricing.formations.all')" :add-text="$t('c.pricing.formations.add')" :columns="columns" :name-of="(row) => row.name ?? row.key" copyable>
        <FormationDialog :entity="entity" :is-copy="isCopy" :layouts="data.layouts" @close="close" />
      </EntitySection>
      <PageSection :heading="$t('c.pricing.formations.rules')">
        <template #actions>
          <UiButton @click="showsRules = true">{{ $t(draft.editable ? 'c.ui.edit' : 'c.pricing.view') }}</UiButton>
        </template>
        <p>{{ $t('c.pricing.formations.rulesText', { count: data.rules.rules?.length ?? 0, fallback: data.rules.default }) }}</p>
      </PageSection>
      <FormationRulesDialog v-if="showsRules" :entity="data.rules" @close="showsRules = false" />
    </AsyncContent>
  </PricingPage>
</template>
