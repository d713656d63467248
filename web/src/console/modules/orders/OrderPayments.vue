<script setup lang="ts">
// The entries of a timeline in which money moved, signed from the operator's side.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import type { TimelineEntry } from './api'
import { entryLabel } from './entryLabel'
import { methodName } from './methodName'

const { booking, entries, reseller } = defineProps<{ booking: Booking; entries: TimelineEntry[]; reseller?: string }>()

const { t } = useI18n()
const format = useFormat()
const signs: Partial<Record<TimelineEntry['kind'], number>> = { paid: 1, late_payment: 1, payout: -1, payout_failed: 1, external_refund: -1, dispute_lost: -1 }

// A late payment that bought another order is that order's.
const rows = computed(() => entries.filter(({ kind, amount, other_order }) => signs[kind] && amount && !other_order))
const columns = computed((): Column<TimelineEntry>[] => [
  { id: 'kind', header: t('c.orders.payments.what'), text: (row) => t(entryLabel(row, booking).key) },
  { id: 'method', header: t('c.orders.payments.method'), text: (row) => entryLabel(row, booking).name ?? (row.method && methodName(row.method, reseller, t)) },
  { id: 'at', header: t('c.orders.payments.time'), secondary: true, text: ({ at }) => format.dateTime(at) },
  { id: 'amount', header: t('c.orders.payments.amount'), numeric: true, text: ({ kind, amount }) => amount && money({ ...amount, amount: amount.amount * (signs[kind] ?? 1) }) },
])
</script>

<template>
  <PageSection :heading="$t('c.orders.payments.heading')" flush>
    <DataTable v-if="rows.length" :label="$t('c.orders.payments.heading')" :columns="columns" :rows="rows" />
    <p v-else class="p-4 text-muted">{{ $t('c.orders.payments.empty') }}</p>
  </PageSection>
</template>
