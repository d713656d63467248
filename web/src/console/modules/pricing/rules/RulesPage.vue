<script setup lang="ts">
// The sets of refund and change rules, in the order in which they are tried.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import DataTable from '@/console/ui/DataTable.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import EntitySection from '../EntitySection.vue'
import PricingPage from '../PricingPage.vue'
import RowActions from '../RowActions.vue'
import { nameOf, providePricing } from '../context'
import { useConditionText } from '../useConditionText'
import FeeBands from './FeeBands.vue'
import FestivalDialog from './FestivalDialog.vue'
import { statusOf } from './ruleStatus'

type Row = Entity<'rule-sets'>

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const pricing = providePricing()
const conditions = useConditionText(pricing.className)
const sets = useCatalogLoad(async (signal) => (await draft.all('rule-sets', {}, signal)).sort((a, b) => (a.position ?? 0) - (b.position ?? 0)))
const products = useCatalogLoad((signal) => draft.all('products', {}, signal))
const editor = (query: Record<string, string>) => ({ path: '/catalog/rules/editor', query })
const status = (set: Row) => statusOf(set, sets.data ?? [], pricing.today)

function appliesTo(set: Row) {
  const names = (codes: string[] = []) => codes.map((code) => set.station_names?.[code] ?? code)
  const pairs = (set.pairs ?? []).map(({ ends }) => names(ends).join(' ↔ '))
  const productNames = set.products?.map((key) => nameOf(products.data?.find((each) => each.key === key) ?? { key }))
  return conditions.join([productNames?.join(', '), ...conditions.ofService(set), conditions.list('stations', names(set.stations)), ...pairs, conditions.period(set.valid_from, set.valid_until)])
}

const columns = computed((): Column<Row>[] => [
  { id: 'name', header: t('c.pricing.name') },
  { id: 'status', header: t('c.pricing.rules.status') },
  { id: 'conditions', header: t('c.pricing.appliesTo'), text: appliesTo, secondary: true },
  { id: 'refund', header: t('c.pricing.rules.refundFee'), secondary: true },
  { id: 'change', header: t('c.pricing.rules.change'), text: ({ change }) => t(`c.pricing.option.times.${change ? (change.times ?? 'once') : 'never'}`), secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])
const festivalColumns = computed((): Column<Entity<'festivals'>>[] => [
  { id: 'name', header: t('c.pricing.name') },
  { id: 'next', header: t('c.pricing.festivals.next'), text: ({ periods }) => periods.filter(({ until }) => until >= pricing.today).map(({ from, until }) => `${from} – ${until}`).sort()[0] ?? t('c.pricing.none') },
])
</script>

<template>
  <PricingPage :description="$t('c.pricing.rules.description')">
    <template #actions>
      <LinkButton v-if="draft.editable" :to="editor({})" primary>{{ $t('c.pricing.rules.add') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="sets">
      <DataTable :label="$t('c.pricing.rules.title')" :columns="columns" :rows="data" :row-key="(row) => row.key" :row-link="(row) => editor({ id: row.key })">
        <template #status="{ row }">
          <StatusTag :tone="status(row) === 'current' ? 'good' : 'neutral'">{{ $t(`c.pricing.option.status.${status(row)}`) }}</StatusTag>
        </template>
        <template #refund="{ row }"><FeeBands :refund="row.refund" /></template>
        <template #actions="{ row }">
          <RowActions
            :name="row.name"
            :edited="row.edit"
            copyable
            :remove="row.locked ? undefined : () => draft.remove('rule-sets', row.key, row.etag)"
            @edit="router.push(editor({ id: row.key }))"
            @copy="router.push(editor({ copy: row.key }))"
          />
        </template>
      </DataTable>
    </AsyncContent>
    <EntitySection v-slot="{ entity, close }" collection="festivals" :heading="$t('c.pricing.festivals.title')" :description="$t('c.pricing.festivals.description')" :add-text="$t('c.pricing.festivals.add')" :columns="festivalColumns" :name-of="(row) => row.name ?? row.key">
      <FestivalDialog :entity="entity" @close="close" />
    </EntitySection>
  </PricingPage>
</template>
