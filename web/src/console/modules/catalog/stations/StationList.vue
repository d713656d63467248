<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import UiButton from '@/ui/UiButton.vue'
import ActionMenu from '../../../ui/ActionMenu.vue'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import DraftBar from '../DraftBar.vue'
import EditTag from '../EditTag.vue'
import EntityFilters from '../EntityFilters.vue'
import type { Entity } from '../types'
import { useDeletion, useEntityList } from '../useEntityList'
import { useWorkingDraft } from '../workingDraft'
import StationDialog from './StationDialog.vue'
import { deleteStation } from './stationForm'

type Station = Entity<'stations'>

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const list = useEntityList('stations', 'pinyin')
const confirmDeletion = useDeletion()
// The station in the dialog; without a code, a new one.
const opened = ref<{ code?: string }>()

const columns = computed((): Column<Station>[] => [
  { id: 'pinyin', header: t('c.catalog.fields.name'), sortable: true },
  { id: 'code', header: t('c.catalog.fields.code'), sortable: true },
  { id: 'name_en', header: t('c.catalog.fields.name_en'), sortable: true, secondary: true },
  { id: 'city', header: t('c.catalog.fields.city'), sortable: true, secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])

const actionsOf = (station: Station) => [
  { text: t('c.catalog.station.services'), run: () => router.push({ path: '/catalog/services', query: { station: station.code } }) },
  draft.editable && { text: t('c.ui.delete'), danger: true, run: () => confirmDeletion(station.name, () => deleteStation(station)) },
]
</script>

<template>
  <ConsolePage>
    <template v-if="draft.editable" #actions>
      <UiButton variant="primary" @click="opened = {}">{{ $t('c.catalog.station.add') }}</UiButton>
    </template>
    <DraftBar />
    <EntityFilters v-model:search="list.filters.q" v-model:edited="list.filters.edited" :list="list" :placeholder="$t('c.catalog.station.searchHint')" />
    <DataTable :label="$t('c.catalog.collections.stations')" :list="list" :columns="columns" :row-key="(row) => row.key" :empty-heading="$t('c.catalog.station.none')" :empty-text="$t('c.catalog.station.noneText')">
      <template #pinyin="{ row }">
        <button type="button" class="me-2 min-h-6 text-start font-medium text-rail wrap-anywhere hover:underline" @click="opened = { code: row.code }">{{ row.name }}</button>
        <EditTag :edit="row.edit" />
        <p v-if="row.near" class="text-sm text-muted">{{ $t('c.catalog.station.near', { name: row.near }) }}</p>
        <p v-if="row.place" class="text-sm text-muted">{{ $t('c.catalog.station.place', { codes: row.place.join(', ') }) }}</p>
      </template>
      <template #actions="{ row }"><ActionMenu compact :label="$t('c.catalog.actionsFor', { name: row.name })" :actions="actionsOf(row)" /></template>
    </DataTable>
    <StationDialog v-if="opened" :code="opened.code" @close="opened = undefined" />
  </ConsolePage>
</template>
