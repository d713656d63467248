<script setup lang="ts">
// The coach types and the classes.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import DataTable from '@/console/ui/DataTable.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import TabView from '@/console/ui/TabView.vue'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import EntitySection from '../EntitySection.vue'
import PricingPage from '../PricingPage.vue'
import RowActions from '../RowActions.vue'
import { providePricing } from '../context'
import ClassDialog from './ClassDialog.vue'
import CoachThumbnail from './CoachThumbnail.vue'
import { totalPlaces, useCapacityText } from './useCapacity'

const { t } = useI18n()
const router = useRouter()
const draft = useWorkingDraft()
const pricing = providePricing()
const capacityText = useCapacityText(pricing.className)
const url = useUrlState({ tab: 'types' })
const tabs = computed(() => [
  { value: 'types', text: t('c.pricing.seats.types') },
  { value: 'classes', text: t('c.pricing.classes.title') },
])

// What the draft has edited comes first, ahead of the many built-in types.
const coaches = useCatalogLoad(async (signal) => (await draft.all('coach-layouts', {}, signal)).sort((a, b) => Number(!a.edit) - Number(!b.edit)))
const editor = (query: Record<string, string>) => ({ path: '/catalog/seat-maps/editor', query })

const columns = computed((): Column<Entity<'coach-layouts'>>[] => [
  { id: 'type', header: t('c.pricing.seats.type'), sortable: true },
  { id: 'drawing', header: t('c.pricing.seats.drawing'), secondary: true },
  { id: 'classes', header: t('c.pricing.classes.title'), text: (row) => capacityText(row.blocks) },
  { id: 'places', header: t('c.pricing.seats.total'), text: (row) => totalPlaces(row.blocks), numeric: true, sortable: true, secondary: true },
  { id: 'actions', header: t('c.ui.actions'), numeric: true },
])
const classColumns = computed((): Column<Entity<'classes'>>[] => [
  { id: 'code', header: t('c.pricing.classes.code'), sortable: true, secondary: true },
  { id: 'name_zh', header: t('c.pricing.classes.nameZh') },
  { id: 'name_en', header: t('c.pricing.classes.nameEn') },
  { id: 'standing_percent', header: t('c.pricing.classes.standing'), numeric: true, secondary: true },
])
</script>

<template>
  <PricingPage :description="$t('c.pricing.seats.description')">
    <template #actions>
      <LinkButton v-if="draft.editable" :to="editor({})" primary>{{ $t('c.pricing.seats.add') }}</LinkButton>
    </template>
    <TabView v-model="url.tab" :label="$t('c.pricing.seats.title')" :tabs="tabs">
      <template #types>
        <AsyncContent v-slot="{ data }" :of="coaches">
          <DataTable :label="$t('c.pricing.seats.types')" :columns="columns" :rows="data" :row-key="(row) => row.key" :row-link="(row) => editor({ type: row.key })">
            <template #drawing="{ row }"><CoachThumbnail :blocks="row.blocks" /></template>
            <template #actions="{ row }">
              <RowActions
                :name="row.type ?? row.key"
                :edited="row.edit"
                copyable
                :remove="() => draft.remove('coach-layouts', row.key, row.etag)"
                @edit="router.push(editor({ type: row.key }))"
                @copy="router.push(editor({ copy: row.key }))"
              />
            </template>
          </DataTable>
        </AsyncContent>
      </template>
      <template #classes>
        <EntitySection v-slot="{ entity, close }" collection="classes" :heading="$t('c.pricing.classes.title')" :add-text="$t('c.pricing.classes.add')" :columns="classColumns" :name-of="(row) => pricing.className(row.code)">
          <ClassDialog :entity="entity" @close="close" />
        </EntitySection>
      </template>
    </TabView>
  </PricingPage>
</template>
