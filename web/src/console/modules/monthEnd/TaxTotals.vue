<script setup lang="ts">
// A month's tax by country and rate.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { locale } from '@/i18n'
import { countryName } from '@/i18n/countries'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import type { TaxTotal } from './api'

defineProps<{ rows: TaxTotal[] }>()

const { t } = useI18n()
const format = useFormat()

const columns = computed<Column<TaxTotal>[]>(() => [
  { id: 'country', header: t('c.reports.fields.tax_country'), text: ({ country }) => (country ? countryName(country, locale.value) : t('c.reports.untaxed')) },
  { id: 'code', header: t('c.monthEnd.tax.code'), secondary: true },
  { id: 'rate', header: t('c.monthEnd.tax.rate'), text: ({ country, permille }) => (country ? format.percent(permille / 1000) : '–'), numeric: true },
  { id: 'net', header: t('c.reports.fields.net'), text: ({ net }) => money(net), numeric: true },
  { id: 'tax', header: t('c.reports.fields.tax'), text: ({ tax }) => money(tax), numeric: true },
])
</script>

<template>
  <PageSection :heading="t('c.monthEnd.tax.title')" :description="t('c.monthEnd.tax.description')" flush>
    <DataTable :label="t('c.monthEnd.tax.title')" :columns="columns" :rows="rows" :empty-heading="t('c.monthEnd.tax.empty')" />
  </PageSection>
</template>
