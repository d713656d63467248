<script setup lang="ts">
// The monthly statement of a reseller or a billing account, without the `hidden` totals.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import { useUrlState } from '../../composables/useUrlState'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import FormField from '../../ui/FormField.vue'
import PageSection from '../../ui/PageSection.vue'
import type { FileFormat, StatementSource } from './api'

const { source, hidden = [] } = defineProps<{ source: StatementSource; hidden?: string[] }>()

const { t } = useI18n()
const format = useFormat()
const state = useUrlState({ month: '' })
const statement = useResource((signal) => source.load(state.month, signal), { watch: () => state.month })
const month = computed({
  get: () => state.month || (statement.data?.month ?? ''),
  set: (typed) => /^\d{4}-\d\d$/.test(typed) && (state.month = typed),
})
const { run: save, problem } = useAsyncAction((kind: FileFormat) => source.save(month.value, kind))

const files = [['csv', 'CSV'], ['xlsx', 'Excel'], ['pdf', 'PDF']] as const
const totals = (['opening', 'sales', 'refunds', 'commission', 'payments', 'other', 'closing'] as const).filter((total) => !hidden.includes(total))
const columns = computed((): Column<Schemas['AccountStatement']['lines'][number]>[] => [
  { id: 'at', header: t('c.resellers.time'), text: (row) => format.dateTime(row.at) },
  { id: 'item', header: t('c.resellers.item'), text: (row) => t(`c.resellers.totals.${row.item}`) },
  { id: 'reference', header: t('c.resellers.reference'), secondary: true },
  { id: 'amount', header: t('c.resellers.amount'), text: (row) => money(row.amount), numeric: true },
])

defineExpose({ reload: statement.reload })
</script>

<template>
  <div class="flex flex-wrap items-end gap-2">
    <FormField v-model="month" type="month" :label="t('c.resellers.month')" class="me-auto" />
    <UiButton v-for="[kind, text] in files" :key="kind" :disabled="!statement.data" @click="save(kind)">{{ text }}</UiButton>
  </div>
  <UiProblem :problem="problem" />
  <AsyncContent v-slot="{ data }" :of="statement">
    <div class="grid items-start gap-4 lg:grid-cols-[20rem_minmax(0,1fr)]">
      <PageSection :heading="t('c.resellers.statementOf', { month: data.month })">
        <dl class="grid grid-cols-[1fr_auto] gap-x-4 gap-y-1.5">
          <template v-for="total in totals" :key="total">
            <dt :class="total === 'closing' ? 'font-semibold' : 'text-muted'">{{ t(`c.resellers.totals.${total}`) }}</dt>
            <dd class="text-end" :class="{ 'font-semibold': total === 'closing' }" :data-amount="total">{{ money(data[total]) }}</dd>
          </template>
        </dl>
        <p class="mt-3 text-sm text-muted">{{ t(data.final ? 'c.resellers.final' : 'c.resellers.running') }}</p>
      </PageSection>
      <div class="min-w-0 space-y-3">
        <UiNotice v-if="data.more" tone="info">{{ t('c.resellers.more') }}</UiNotice>
        <DataTable :label="t('c.resellers.statement')" :columns="columns" :rows="data.lines" :empty-heading="t('c.resellers.noLines')" />
      </div>
    </div>
  </AsyncContent>
</template>
