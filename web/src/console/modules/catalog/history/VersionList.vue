<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import { useFormat } from '../../../composables/useFormat'
import { useList } from '../../../composables/useList'
import type { Column } from '../../../ui/column'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DataTable from '../../../ui/DataTable.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import { versionsApi } from '../api'
import type { Version } from '../types'
import { sourceText } from './sourceText'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const list = useList({ load: async (_, signal) => ({ rows: (await versionsApi.list(signal)).versions }) })

const columns = computed((): Column<Version>[] => [
  { id: 'number', header: t('c.catalog.history.version'), text: ({ number }) => t('c.catalog.history.numbered', { number }) },
  { id: 'comment', header: t('c.catalog.comment') },
  { id: 'source', header: t('c.catalog.history.source'), secondary: true, text: sourceText },
  { id: 'author', header: t('c.catalog.author'), secondary: true },
  { id: 'created_at', header: t('c.catalog.history.time'), text: (row) => format.dateTime(row.created_at) },
])
</script>

<template>
  <ConsolePage :description="$t('c.catalog.history.description')">
    <DataTable
      :label="$t('c.catalog.history.title')"
      :list="list"
      :columns="columns"
      :row-key="(row) => row.number"
      :row-link="(row) => (access.may('compareCatalogVersions') ? `/catalog/history/${row.number}` : undefined)"
      :empty-heading="$t('c.catalog.history.none')"
      :empty-text="$t('c.catalog.history.noneText')"
    >
      <template #comment="{ row }">
        <span class="wrap-anywhere">{{ row.comment }}</span> <StatusTag v-if="row.in_force" tone="good">{{ $t('c.catalog.history.inForce') }}</StatusTag>
      </template>
    </DataTable>
  </ConsolePage>
</template>
