<script setup lang="ts" generic="C extends Collection">
// A small collection of the working draft as a table. The slot is the dialog for a new or chosen entity.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import type { Collection, Entity } from '../catalog/types'
import { useCatalogLoad, useWorkingDraft } from '../catalog/workingDraft'
import RowActions from './RowActions.vue'

const props = defineProps<{
  collection: C
  heading: string
  description?: string
  addText: string
  columns: Column<Entity<C>>[]
  nameOf: (entity: Entity<C>) => string
  copyable?: boolean
}>()
defineSlots<{ default(props: { entity: Entity<C> | undefined; isCopy: boolean; close: () => void }): unknown }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const entities = useCatalogLoad((signal) => draft.all(props.collection, {}, signal))
const open = shallowRef<{ entity?: Entity<C>; isCopy?: boolean }>()
const allColumns = computed(() => [...props.columns, { id: 'actions', header: t('c.ui.actions'), numeric: true }])
const close = () => void (open.value = undefined)
</script>

<template>
  <PageSection :heading="heading" :description="description" flush>
    <template #actions>
      <UiButton v-if="draft.editable" @click="open = {}">{{ addText }}</UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="entities">
      <DataTable :label="heading" :columns="allColumns" :rows="data" :row-key="(row) => row.key">
        <template #actions="{ row }">
          <RowActions
            :name="nameOf(row)"
            :edited="row.edit"
            :copyable="copyable"
            :remove="() => draft.remove(collection, row.key, row.etag)"
            @edit="open = { entity: row }"
            @copy="open = { entity: row, isCopy: true }"
          />
        </template>
      </DataTable>
    </AsyncContent>
    <slot v-if="open" :entity="open.entity" :is-copy="open.isCopy === true" :close="close" />
  </PageSection>
</template>
