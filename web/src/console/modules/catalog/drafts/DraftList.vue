<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { useFormat } from '../../../composables/useFormat'
import { useList } from '../../../composables/useList'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import LinkButton from '../../../ui/LinkButton.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import { draftsApi } from '../api'
import type { Draft } from '../types'
import { useWorkingDraft } from '../workingDraft'
import { contentText } from './contentText'
import DraftNameDialog from './DraftNameDialog.vue'
import DraftState from './DraftState.vue'
import ConflictNotice from '../feed/ConflictNotice.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const working = useWorkingDraft()
const isCreating = ref(false)
const list = useList({
  refreshMs: 15_000,
  load: async (_, signal) => ({ rows: (await draftsApi.list(signal)).sort((a, b) => Number(a.state === 'activated') - Number(b.state === 'activated')) }),
})

const columns = computed((): Column<Draft>[] => [
  { id: 'name', header: t('c.catalog.fields.name') },
  { id: 'state', header: t('c.catalog.draft.state') },
  { id: 'changes', header: t('c.catalog.draft.content'), secondary: true, text: (row) => (row.state === 'activated' ? '' : contentText(row)) },
  { id: 'author', header: t('c.catalog.author'), secondary: true },
  { id: 'updated_at', header: t('c.catalog.draft.updated'), secondary: true, text: (row) => format.dateTime(row.updated_at) },
])
</script>

<template>
  <ConsolePage :description="$t('c.catalog.draft.description')">
    <template #actions>
      <LinkButton v-if="access.may('uploadDraftFeed')" to="/catalog/upload">{{ $t('c.catalog.feed.title') }}</LinkButton>
      <UiButton v-if="access.may('createDraft')" variant="primary" @click="isCreating = true">{{ $t('c.catalog.draft.add') }}</UiButton>
    </template>
    <ConflictNotice />
    <DataTable
      :label="$t('c.catalog.draft.title')"
      :list="list"
      :columns="columns"
      :row-key="(row) => row.id"
      :row-link="(row) => `/catalog/drafts/${row.id}`"
      :empty-heading="$t('c.catalog.draft.none')"
      :empty-text="$t('c.catalog.draft.noneText')"
    >
      <template #state="{ row }">
        <div class="flex flex-wrap gap-1">
          <DraftState :draft="row" />
          <StatusTag v-if="row.id === working.source && row.state !== 'activated'" tone="warn">{{ $t('c.catalog.draft.working') }}</StatusTag>
        </div>
      </template>
    </DataTable>
    <DraftNameDialog v-if="isCreating" @saved="list.reload" @close="isCreating = false" />
  </ConsolePage>
</template>
