<script setup lang="ts">
// What each operation costs one user now. An office is listed only where its prices differ.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import PriceTiers from '../prices/PriceTiers.vue'
import { getPriceList, type ListedPrice, type Payer } from './api'

type Row = ListedPrice & { office?: string }

const { payer } = defineProps<{ payer: Payer }>()

const { t } = useI18n()
const format = useFormat()
const list = useResource((signal) => getPriceList(payer, signal))
const rows = computed((): Row[] =>
  (list.data?.prices ?? []).flatMap((general, index) => [
    general,
    ...(list.data?.offices ?? []).flatMap(({ office, prices: { [index]: own } }) => (own && JSON.stringify(own) !== JSON.stringify(general) ? [{ ...own, office }] : [])),
  ]),
)
const columns = computed((): Column<Row>[] => [
  { id: 'type', header: t('a.ui.operation'), text: ({ type, office }) => [t(`a.ui.types.${type}`), office].filter(Boolean).join(' · ') },
  { id: 'fee', header: t('a.billing.prices.now'), numeric: true, text: ({ fee }) => (fee === null ? t('a.billing.prices.none') : ledgerAmount(fee)) },
  { id: 'charged', header: t('a.prices.charged'), text: ({ charged }) => charged && t(`a.prices.charging.${charged}`) },
  ...(rows.value.some(({ tiers }) => tiers.length > 1) ? [{ id: 'tiers', header: t('a.prices.tiers'), text: () => '' }] : []),
  ...(rows.value.some(({ until }) => until) ? [{ id: 'until', header: t('a.prices.validUntil'), text: ({ until }: Row) => until && format.dateTime(until) }] : []),
])
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="list">
    <p class="text-muted">{{ t('a.billing.prices.volume', { count: format.number(data.volume) }) }}</p>
    <DataTable :label="t('a.billing.tabs.prices')" :columns="columns" :rows="rows">
      <template #tiers="{ row }"><PriceTiers v-if="row.tiers.length > 1" :tiers="row.tiers" /></template>
    </DataTable>
  </AsyncContent>
</template>
