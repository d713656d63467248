<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import ActionMenu from '../../../ui/ActionMenu.vue'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import LinkButton from '../../../ui/LinkButton.vue'
import { daysText } from '../days/days'
import DraftBar from '../DraftBar.vue'
import EditTag from '../EditTag.vue'
import EntityFilters from '../EntityFilters.vue'
import { serviceLink } from '../links'
import StationPicker from '../StationPicker.vue'
import { clockText } from '../stops/cells'
import { firstTime, lastTime } from '../stops/variants'
import { routeOf } from '../suggestions'
import { useEntityList } from '../useEntityList'
import { useWorkingDraft } from '../workingDraft'
import CopyDialog from './CopyDialog.vue'
import { titleOf, useServiceActions, type Copying, type Service } from './serviceActions'
import ConflictNotice from '../feed/ConflictNotice.vue'

const { t } = useI18n()
const access = useAccessStore()
const draft = useWorkingDraft()
const list = useEntityList('services', 'numbers', 'stops.station')
const copying = shallowRef<Copying>()
const actionsOf = useServiceActions(copying)

const columns = computed((): Column<Service>[] => [
  { id: 'numbers', header: t('c.catalog.fields.numbers'), sortable: true, text: titleOf },
  { id: 'route', header: t('c.catalog.service.route') },
  { id: 'stops.depart', header: t('c.catalog.stops.depart'), sortable: true, text: ({ stops }) => clockText(firstTime(stops)) },
  { id: 'arrive', header: t('c.catalog.stops.arrive'), secondary: true },
  { id: 'stops', header: t('c.catalog.stops.title'), numeric: true, secondary: true, text: ({ stops }) => stops.length },
  { id: 'days', header: t('c.catalog.fields.days'), secondary: true, text: ({ calendar, days }) => calendar ?? (days && typeof days === 'object' ? daysText(days) : days) },
  { id: 'formation', header: t('c.catalog.fields.formation'), sortable: true, secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])
</script>

<template>
  <ConsolePage>
    <template v-if="draft.editable" #actions>
      <LinkButton v-if="access.may('uploadDraftFeed')" to="/catalog/upload">{{ $t('c.catalog.feed.title') }}</LinkButton>
      <LinkButton to="/catalog/services/new" primary>{{ $t('c.catalog.service.add') }}</LinkButton>
    </template>
    <DraftBar />
    <ConflictNotice />
    <EntityFilters v-model:search="list.filters.q" v-model:edited="list.filters.edited" :list="list" :placeholder="$t('c.catalog.service.searchHint')">
      <StationPicker v-model="list.filters.station" :label="$t('c.catalog.service.callsAt')" />
    </EntityFilters>
    <DataTable
      :label="$t('c.catalog.collections.services')"
      :list="list"
      :columns="columns"
      :row-key="(row) => row.key"
      :row-link="(row) => serviceLink(row.key)"
      :empty-heading="$t('c.catalog.service.none')"
      :empty-text="$t('c.catalog.service.noneText')"
    >
      <template #route="{ row }">{{ routeOf(row) }} <EditTag :edit="row.edit" /></template>
      <template #arrive="{ row }"><span class="whitespace-nowrap">{{ clockText(lastTime(row.stops)) }}</span></template>
      <template #actions="{ row }"><ActionMenu compact :label="$t('c.catalog.actionsFor', { name: titleOf(row) })" :actions="actionsOf(row)" /></template>
    </DataTable>
    <CopyDialog v-if="copying" v-bind="copying" @close="copying = undefined" />
  </ConsolePage>
</template>
