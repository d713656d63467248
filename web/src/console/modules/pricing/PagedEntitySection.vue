<script setup lang="ts" generic="C extends Collection">
// A collection of the working draft that may be large: searched, sorted and paged by the server.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import DataTable from '@/console/ui/DataTable.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import EntityFilters from '../catalog/EntityFilters.vue'
import type { Collection, Entity } from '../catalog/types'
import { useEntityList } from '../catalog/useEntityList'
import { useWorkingDraft } from '../catalog/workingDraft'
import RowActions from './RowActions.vue'

// Without `addText`, its entities can be neither added nor deleted.
const props = defineProps<{ collection: C; label: string; placeholder: string; addText?: string; columns: Column<Entity<C>>[]; nameOf: (entity: Entity<C>) => string }>()
defineSlots<{ default(props: { entity: Entity<C> | undefined; close: () => void }): unknown }>()

const { t } = useI18n()
const draft = useWorkingDraft()
const list = useEntityList(props.collection, '')
const open = shallowRef<{ entity?: Entity<C> }>()
const allColumns = computed(() => [...props.columns, { id: 'actions', header: t('c.ui.actions'), numeric: true }])
const close = () => void (open.value = undefined)
</script>

<template>
  <div class="space-y-3">
    <div class="flex flex-wrap items-end justify-between gap-3">
      <EntityFilters v-model:search="list.filters.q" v-model:edited="list.filters.edited" :list="list" :placeholder="placeholder" class="grow" />
      <UiButton v-if="draft.editable && addText" @click="open = {}">{{ addText }}</UiButton>
    </div>
    <DataTable :label="label" :columns="allColumns" :list="list" :row-key="(row) => row.key">
      <template #actions="{ row }">
        <RowActions :name="nameOf(row)" :edited="row.edit" :remove="addText ? () => draft.remove(collection, row.key, row.etag) : undefined" @edit="open = { entity: row }" />
      </template>
    </DataTable>
    <slot v-if="open" :entity="open.entity" :close="close" />
  </div>
</template>
