<script setup lang="ts">
// The refunds that a reseller has yet to hand to passengers. Shows nothing without any.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import type { Reseller } from './api'

type Refund = Reseller['owed_refunds'][number]

defineProps<{ reseller: Reseller }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const pathOf = ({ booking_id }: Refund) => (access.isReseller ? `/counter/orders/${booking_id}` : `/orders/${booking_id}`)
const columns = computed((): Column<Refund>[] => [
  { id: 'reference', header: t('c.resellers.booking') },
  { id: 'since', header: t('c.resellers.owedSince'), text: (row) => format.dateTime(row.since) },
  { id: 'amount', header: t('c.resellers.amount'), text: (row) => money(row.amount), numeric: true },
])
</script>

<template>
  <PageSection v-if="reseller.owed_refunds.length" :heading="t('c.resellers.owedTotal', { amount: money(reseller.refunds_owed) })" flush data-owed-refunds>
    <DataTable :label="t('c.resellers.owed')" :columns="columns" :rows="reseller.owed_refunds" :row-link="pathOf" />
  </PageSection>
</template>
