<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { dayText, money, yearMonthText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag, { type Tone } from '../../ui/StatusTag.vue'
import { billingApi, type MonthlyInvoice } from './api'

defineProps<{ invoices: MonthlyInvoice[] }>()

const { t } = useI18n()
const { run: save, problem } = useAsyncAction(billingApi.saveInvoice)

const tones = { credit_note: 'neutral', overdue: 'danger', open: 'warn', paid: 'good' } satisfies Record<string, Tone>
const stateOf = ({ kind, open, overdue }: MonthlyInvoice) => (kind === 'credit_note' ? kind : overdue ? 'overdue' : open.amount ? 'open' : 'paid')
const columns = computed((): Column<MonthlyInvoice>[] => [
  { id: 'number', header: t('c.billingAccounts.invoice.number') },
  { id: 'month', header: t('c.billingAccounts.invoice.month'), text: (row) => yearMonthText(row.month), secondary: true },
  { id: 'due_date', header: t('c.billingAccounts.invoice.due'), text: (row) => (row.kind === 'invoice' ? dayText(row.due_date, 'long') : ''), secondary: true },
  { id: 'emailed', header: t('c.billingAccounts.invoice.email'), text: (row) => t(`c.billingAccounts.invoice.${row.emailed ? 'emailed' : 'notEmailed'}`), secondary: true },
  { id: 'total', header: t('c.billingAccounts.invoice.total'), text: (row) => money(row.total), numeric: true },
  { id: 'open', header: t('c.billingAccounts.invoice.status'), numeric: true },
])
</script>

<template>
  <UiProblem :problem="problem" />
  <PageSection :heading="t('c.billingAccounts.invoice.heading')" flush>
    <DataTable :label="t('c.billingAccounts.invoice.heading')" :columns="columns" :rows="invoices" :row-key="(row) => row.number" :empty-heading="t('c.billingAccounts.invoice.none')">
      <template #number="{ row }">
        <span class="block whitespace-nowrap">{{ row.number }}</span>
        <button v-for="format in ['pdf', 'xml'] as const" :key="format" type="button" class="link me-3 min-h-6 text-sm" :aria-label="`${row.number} ${format.toUpperCase()}`" @click="save(row.number, format)">
          {{ format.toUpperCase() }}
        </button>
      </template>
      <template #open="{ row }">
        <span v-if="row.open.amount" class="block">{{ money(row.open) }}</span>
        <StatusTag :tone="tones[stateOf(row)]">{{ t(`c.billingAccounts.invoice.states.${stateOf(row)}`) }}</StatusTag>
      </template>
    </DataTable>
  </PageSection>
</template>
