<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import { financeApi, type ServiceFailure } from './api'
import PaymentTabs from './PaymentTabs.vue'

const { t, te } = useI18n()
const format = useFormat()

const list = useList({ refreshMs: 10_000, load: async (_, signal) => ({ rows: (await financeApi.providerErrors(signal)).failures }) })

function providerName({ service }: ServiceFailure) {
  const own = `c.finance.providers.services.${service}`
  return t(te(own) ? own : `payment.methods.${service}`)
}
const columns = computed<Column<ServiceFailure>[]>(() => [
  { id: 'service', header: t('c.finance.providers.provider'), text: providerName },
  { id: 'error', header: t('c.finance.providers.error') },
  { id: 'count', header: t('c.finance.providers.count'), numeric: true },
  { id: 'last', header: t('c.finance.providers.last'), text: ({ last_at }) => format.dateTime(last_at), secondary: true },
])

function adviceFor({ service, operation, reason }: { service: string; operation: string; reason: string }): string {
  if (service === 'timetable_feed' || service === 'gtfs_realtime') return operation === 'fetch' ? 'feedAddress' : service
  if (service === 'mail' && reason === 'unavailable') return 'mailServer'
  return service === 'mail' && reason === 'not_permitted' ? 'sender' : reason
}
</script>

<template>
  <ConsolePage :description="t('c.finance.providers.description')">
    <PaymentTabs />
    <DataTable :label="t('c.finance.providers.title')" :columns="columns" :list="list" :empty-heading="t('c.finance.providers.empty')">
      <template #error="{ row }">
        <p class="font-mono text-sm wrap-anywhere text-danger">{{ row.operation }}: {{ row.message }}</p>
        <p>{{ t(`c.finance.providers.advice.${adviceFor(row)}`) }}</p>
      </template>
    </DataTable>
  </ConsolePage>
</template>
