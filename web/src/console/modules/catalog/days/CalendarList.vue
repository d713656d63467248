<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import ActionMenu from '../../../ui/ActionMenu.vue'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import DraftBar from '../DraftBar.vue'
import EditTag from '../EditTag.vue'
import EntityFilters from '../EntityFilters.vue'
import type { Days, Entity } from '../types'
import { useDeletion, useEntityList } from '../useEntityList'
import { useWorkingDraft } from '../workingDraft'
import CalendarDialog from './CalendarDialog.vue'
import { daysText } from './days'

type Calendar = Entity<'calendars'>

const { t } = useI18n()
const draft = useWorkingDraft()
const list = useEntityList('calendars', 'name')
const confirmDeletion = useDeletion()
const opened = shallowRef<{ calendar?: Calendar; copyOf?: Days }>()

const columns = computed((): Column<Calendar>[] => [
  { id: 'name', header: t('c.catalog.fields.name'), sortable: true },
  { id: 'days', header: t('c.catalog.fields.days'), text: daysText },
  ...(draft.editable ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])

const actionsOf = (calendar: Calendar) => [
  { text: t('c.catalog.copy'), run: () => (opened.value = { copyOf: calendar }) },
  { text: t('c.ui.delete'), danger: true, run: () => confirmDeletion(calendar.name ?? '', () => draft.remove('calendars', calendar.key, calendar.etag)) },
]
</script>

<template>
  <ConsolePage :description="$t('c.catalog.days.description')">
    <template v-if="draft.editable" #actions>
      <UiButton variant="primary" @click="opened = {}">{{ $t('c.catalog.days.add') }}</UiButton>
    </template>
    <DraftBar />
    <EntityFilters v-model:search="list.filters.q" v-model:edited="list.filters.edited" :list="list" :placeholder="$t('c.catalog.fields.name')" />
    <DataTable :label="$t('c.catalog.collections.calendars')" :list="list" :columns="columns" :row-key="(row) => row.key" :empty-heading="$t('c.catalog.days.none')" :empty-text="$t('c.catalog.days.noneText')">
      <template #name="{ row }">
        <button type="button" class="me-2 min-h-6 text-start font-medium text-rail wrap-anywhere hover:underline" @click="opened = { calendar: row }">{{ row.name }}</button>
        <EditTag :edit="row.edit" />
      </template>
      <template #actions="{ row }"><ActionMenu compact :label="$t('c.catalog.actionsFor', { name: row.name })" :actions="actionsOf(row)" /></template>
    </DataTable>
    <CalendarDialog v-if="opened" v-bind="opened" @close="opened = undefined" />
  </ConsolePage>
</template>
