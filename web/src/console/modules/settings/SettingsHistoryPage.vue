<script setup lang="ts">
// Who changed which setting, from what to what.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useList } from '@/console/composables/useList'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import type { Column } from '@/console/ui/column'
import { useAccessStore } from '@/stores/access'
import { settingsApi, type HistoryEntry } from './api'
import { inLanguage, useValueText } from './valueText'

const { t, te } = useI18n()
const access = useAccessStore()
const format = useFormat()
const valueText = useValueText()

const list = useList({
  async load({ cursor }, signal) {
    const [page, described] = await Promise.all([settingsApi.history(cursor, signal), access.may('getOperatorSettings') ? settingsApi.get(signal) : undefined])
    return { rows: page.entries, next: page.next_cursor, settings: described?.settings }
  },
})

function changesOf({ changes }: HistoryEntry) {
  return changes.map(({ name, before, after }) => {
    const setting = list.page?.settings?.find((each) => each.name === name)
    return { title: setting ? inLanguage(setting.title) : name, before: valueText(setting, before), after: valueText(setting, after) }
  })
}

const sourceText = ({ source, version }: HistoryEntry) => t(te(`c.settings.source.${source}`) ? `c.settings.source.${source}` : 'c.settings.source.unknown', { version })
const columns = computed((): Column<HistoryEntry>[] => [
  { id: 'at', header: t('c.settings.when'), text: ({ at }) => format.dateTime(at) },
  { id: 'author', header: t('c.settings.who'), text: ({ author, source }) => author ?? (source ? t('c.settings.commandLine') : '–') },
  { id: 'changes', header: t('c.settings.what') },
  { id: 'source', header: t('c.settings.how'), text: sourceText, secondary: true },
])
</script>

<template>
  <ConsolePage :back="{ to: '/settings', text: $t('c.settings.title') }">
    <DataTable :label="$t('c.settings.history')" :columns="columns" :list="list" :row-key="(row) => row.version" :empty-heading="$t('c.settings.noHistory')">
      <template #changes="{ row }">
        <ul class="wrap-anywhere">
          <li v-for="{ title, before, after } in changesOf(row)" :key="title">
            <span class="me-2 font-medium">{{ title }}</span> <del class="text-muted">{{ before }}</del> → <ins class="no-underline">{{ after }}</ins>
          </li>
        </ul>
        <p v-if="row.comment" class="text-sm wrap-anywhere text-muted">{{ row.comment }}</p>
      </template>
    </DataTable>
  </ConsolePage>
</template>
