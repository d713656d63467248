<script setup lang="ts">
// The products of one kind, as a table.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { ArrowUp } from '@lucide/vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import type { Entity } from '../../catalog/types'
import { useWorkingDraft } from '../../catalog/workingDraft'
import RowActions from '../RowActions.vue'
import { nameOf } from '../context'
import IconButton from '../form/IconButton.vue'
import type { ProductKind } from '../types'
import ProductDialog from './ProductDialog.vue'
import type { ProductsData } from './productsLoad'
import { unusedSetEdits } from './terms'
import { useProductText } from './useProductText'

type Row = Entity<'products'>

const { kind, data } = defineProps<{ kind: ProductKind; data: ProductsData }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const text = useProductText()
const open = shallowRef<{ entity?: Row; data: ProductsData }>()
const rows = computed(() => data.products.filter((each) => (each.kind ?? 'fare') === kind))
const heading = computed(() => t(`c.pricing.products.${kind}.title`))
const sellsStandard = computed(() => kind === 'fare' && !rows.value.some((each) => each.default))

const columns = computed((): Column<Row>[] => [
  { id: 'name', header: t('c.pricing.name') },
  { id: 'price', header: t('c.pricing.products.price'), text: text.price },
  { id: 'conditions', header: t('c.pricing.appliesTo'), text: text.conditions, secondary: true },
  ...(kind === 'fare' ? [{ id: 'terms', header: t('c.pricing.terms.title'), text: (row: Row) => text.terms(row, data.ruleSets), secondary: true }] : []),
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])

const remove = ({ key, etag }: Row) => draft.apply([...unusedSetEdits(key, data.ruleSets), { collection: 'products', key, etag, value: null }])

const { run: moveUp, problem } = useAsyncAction(async (row: Row) => {
  const above = rows.value[rows.value.indexOf(row) - 1]
  if (!above) return
  const codes = data.order.codes.filter((code) => code !== row.key)
  codes.splice(codes.indexOf(above.key), 0, row.key)
  await draft.save('product-order', undefined, { codes }, data.order.etag)
})
</script>

<template>
  <PageSection :heading="heading" :description="$t(`c.pricing.products.${kind}.description`)" flush>
    <template #actions>
      <UiButton v-if="draft.editable" @click="open = { data }">{{ $t(`c.pricing.products.${kind}.add`) }}</UiButton>
    </template>
    <UiProblem :problem="problem" class="m-3" />
    <p v-if="sellsStandard || !rows.length" class="px-4 py-3 text-muted">{{ $t(sellsStandard ? 'c.pricing.products.standard' : 'c.pricing.products.none') }}</p>
    <DataTable v-if="rows.length" :label="heading" :columns="columns" :rows="rows" :row-key="(row) => row.key">
      <template #name="{ row }">
        <span class="me-2 wrap-anywhere">{{ nameOf(row) }}</span>
        <StatusTag v-if="row.default" tone="good">{{ $t('c.pricing.products.default') }}</StatusTag>
        <StatusTag v-if="row.on_sale === false">{{ $t('c.pricing.products.notOnSale') }}</StatusTag>
      </template>
      <template #actions="{ row }">
        <RowActions :name="nameOf(row)" :edited="row.edit" :remove="() => remove(row)" @edit="open = { entity: row, data }">
          <IconButton v-if="draft.editable && rows.length > 1" :icon="ArrowUp" :label="$t('c.pricing.moveUpNamed', { name: nameOf(row) })" :inactive="row === rows[0]" @click="moveUp(row)" />
        </RowActions>
      </template>
    </DataTable>
    <ProductDialog v-if="open" :kind="kind" :entity="open.entity" :data="open.data" @close="open = undefined" />
  </PageSection>
</template>
