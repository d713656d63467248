<script setup lang="ts">
// The offices that the signed-in user may send tasks to.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import { useLive } from '../../shared/live'
import { listOwnOffices, type OwnOffice } from './api'

const { t } = useI18n()
const format = useFormat()

const offices = useResource(listOwnOffices)
useLive(['terminal'], offices.reload, 3_000)

const columns = computed((): Column<OwnOffice>[] => [
  { id: 'office', header: t('a.ui.office') },
  { id: 'name', header: t('a.offices.name') },
  { id: 'kind', header: t('a.offices.kind'), text: ({ kind }) => t(`a.ui.kinds.${kind}`) },
  { id: 'until', header: t('a.offices.until'), text: ({ until }) => (until ? format.dateTime(until) : t('a.offices.noEnd')), secondary: true },
  { id: 'online', header: t('a.offices.online'), text: ({ online, terminals }) => `${online} / ${terminals}`, numeric: true },
])
</script>

<template>
  <ConsolePage :description="$t('a.offices.own.text')">
    <AsyncContent v-slot="{ data }" :of="offices">
      <DataTable
        :label="$t('a.offices.title')"
        :rows="data"
        :columns="columns"
        :row-key="({ office }) => office"
        :row-link="({ office }) => `/offices/${office}`"
        :empty-heading="$t('a.offices.own.empty')"
        :empty-text="$t('a.offices.own.emptyText')"
      />
    </AsyncContent>
  </ConsolePage>
</template>
