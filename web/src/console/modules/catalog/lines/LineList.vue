<script setup lang="ts">
// Lines and the carriers that run them.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import DraftBar from '../DraftBar.vue'
import EditTag from '../EditTag.vue'
import EntityFilters from '../EntityFilters.vue'
import type { Entity } from '../types'
import { useEntityList } from '../useEntityList'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import CarrierDialog from './CarrierDialog.vue'
import LineDialog from './LineDialog.vue'

const { t } = useI18n()
const draft = useWorkingDraft()
const list = useEntityList('lines', 'name')
const carriers = useCatalogLoad((signal) => draft.all('carriers', {}, signal))
// What a dialog is open for; an empty object for a new one.
const openedLine = ref<{ line?: Entity<'lines'> }>()
const openedCarrier = ref<{ carrier?: Entity<'carriers'> }>()

const columns = computed((): Column<Entity<'lines'>>[] => [
  { id: 'name', header: t('c.catalog.fields.name'), sortable: true },
  { id: 'carrier', header: t('c.catalog.fields.carrier'), sortable: true },
  { id: 'id', header: t('c.catalog.fields.id'), sortable: true, secondary: true },
])
const carrierName = (id?: string | null) => carriers.data?.find((each) => each.id === id)?.name ?? id
const link = 'me-2 min-h-6 text-start font-medium text-rail wrap-anywhere hover:underline'
</script>

<template>
  <ConsolePage :description="$t('c.catalog.line.description')">
    <template v-if="draft.editable" #actions>
      <UiButton @click="openedCarrier = {}">{{ $t('c.catalog.line.addCarrier') }}</UiButton>
      <UiButton variant="primary" @click="openedLine = {}">{{ $t('c.catalog.line.add') }}</UiButton>
    </template>
    <DraftBar />
    <p v-if="carriers.data?.length" class="flex flex-wrap items-baseline gap-x-2">
      <span class="text-muted">{{ $t('c.catalog.collections.carriers') }}</span>
      <button v-for="carrier in carriers.data" :key="carrier.key" type="button" :class="link" @click="openedCarrier = { carrier }">{{ carrier.name }}</button>
    </p>
    <EntityFilters v-model:search="list.filters.q" v-model:edited="list.filters.edited" :list="list" :placeholder="$t('c.catalog.fields.name')" />
    <DataTable :label="$t('c.catalog.collections.lines')" :list="list" :columns="columns" :row-key="(row) => row.key" :empty-heading="$t('c.catalog.line.none')" :empty-text="$t('c.catalog.line.noneText')">
      <template #name="{ row }">
        <button type="button" :class="link" @click="openedLine = { line: row }">{{ row.name }}</button>
        <EditTag :edit="row.edit" />
      </template>
      <template #carrier="{ row }">{{ carrierName(row.carrier) }}</template>
    </DataTable>
    <LineDialog v-if="openedLine" :line="openedLine.line" :carriers="carriers.data ?? []" @close="openedLine = undefined" />
    <CarrierDialog v-if="openedCarrier" :carrier="openedCarrier.carrier" @close="openedCarrier = undefined" />
  </ConsolePage>
</template>
