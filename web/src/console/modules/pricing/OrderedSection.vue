<script setup lang="ts" generic="Row extends object">
// An ordered list inside a document, as a table. The slot is the dialog for a new or chosen row.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { ArrowUp } from '@lucide/vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import DataTable from '@/console/ui/DataTable.vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Column } from '@/console/ui/column'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useWorkingDraft } from '../catalog/workingDraft'
import RowActions from './RowActions.vue'
import IconButton from './form/IconButton.vue'

const props = defineProps<{
  heading: string
  description?: string
  addText: string
  emptyText?: string
  rows: Row[]
  columns: Column<Row>[]
  nameOf: (row: Row) => string
  // That of the document that `rows` are from.
  etag: string
  store: (rows: Row[], etag: string) => Promise<unknown>
}>()
defineSlots<{ default(props: { row: Row | undefined; index: number; save: (row: Row) => Promise<unknown>; close: () => void }): unknown }>()

const { t } = useI18n()
const draft = useWorkingDraft()
// The list as it was when the dialog opened, so that a change by someone else is refused and not overwritten.
const open = shallowRef<{ rows: Row[]; etag: string; index: number }>()
const allColumns = computed(() => [...props.columns, { id: 'actions', header: t('c.ui.actions'), numeric: true }])

const edit = (index: number) => (open.value = { rows: props.rows, etag: props.etag, index })
const close = () => void (open.value = undefined)
const remove = (row: Row) => props.store(props.rows.filter((each) => each !== row), props.etag)

async function save(row: Row) {
  if (!open.value) return
  const rows = [...open.value.rows]
  rows[open.value.index] = row
  await props.store(rows, open.value.etag)
}

const { run: moveUp, problem } = useAsyncAction(async (index: number) => {
  if (index === 0) return
  const rows = [...props.rows]
  rows.splice(index - 1, 0, ...rows.splice(index, 1))
  await props.store(rows, props.etag)
})
</script>

<template>
  <PageSection :heading="heading" :description="description" flush>
    <template #actions>
      <UiButton v-if="draft.editable" @click="edit(rows.length)">{{ addText }}</UiButton>
    </template>
    <UiProblem :problem="problem" class="m-3" />
    <DataTable :label="heading" :columns="allColumns" :rows="rows" :empty-text="emptyText">
      <template #actions="{ row }">
        <RowActions :name="nameOf(row)" :remove="() => remove(row)" @edit="edit(rows.indexOf(row))">
          <IconButton v-if="draft.editable && rows.length > 1" :icon="ArrowUp" :label="$t('c.pricing.moveUpNamed', { name: nameOf(row) })" :inactive="row === rows[0]" @click="moveUp(rows.indexOf(row))" />
        </RowActions>
      </template>
    </DataTable>
    <slot v-if="open" :row="open.rows[open.index]" :index="open.index" :save="save" :close="close" />
  </PageSection>
</template>
