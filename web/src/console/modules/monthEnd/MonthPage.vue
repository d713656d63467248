<script setup lang="ts">
// One month of the books: its totals, closing it, and its export.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { yearMonthText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import EmptyState from '../../ui/EmptyState.vue'
import AccountTotals from './AccountTotals.vue'
import { monthEndApi, type Month } from './api'
import MonthFigures from './MonthFigures.vue'
import MonthStatus from './MonthStatus.vue'
import TaxTotals from './TaxTotals.vue'

const { month } = defineProps<{ month: string }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const totals = useResource((signal) => monthEndApi.totals(month, signal), { watch: () => month })
const shown = computed(() => totals.data?.month)
const { run: download, pending: downloading, problem } = useAsyncAction((of: Month) => monthEndApi.download(of))

async function close({ month }: Month): Promise<void> {
  const name = { month: yearMonthText(month) }
  const question = { heading: t('c.monthEnd.confirmClose', name), text: t('c.monthEnd.confirmCloseText'), action: t('c.monthEnd.close') }
  // A large month's totals take a while, and until they are back the page would still offer a draft.
  const run = (): Promise<void> => monthEndApi.close(month).then(totals.reload)
  if (await confirmAction({ ...question, run })) toast(t('c.monthEnd.closed', name))
}
</script>

<template>
  <ConsolePage :heading="shown && yearMonthText(shown.month)" :description="t('c.monthEnd.movements')" :back="{ to: '/month-end', text: t('c.monthEnd.title') }">
    <template v-if="shown" #tags><MonthStatus :status="shown.status" /></template>
    <template v-if="shown" #actions>
      <UiButton v-if="access.may('exportAccountingMonth')" :variant="shown.status === 'closed' ? 'primary' : undefined" :pending="downloading" @click="download(shown)">
        {{ t(shown.status === 'closed' ? 'c.monthEnd.download' : 'c.monthEnd.downloadDraft') }}
      </UiButton>
      <UiButton v-if="shown.status === 'over' && access.may('closeAccountingMonth')" variant="primary" @click="close(shown)">{{ t('c.monthEnd.close') }}</UiButton>
    </template>
    <UiProblem :problem="problem" />
    <AsyncContent v-slot="{ data }" :of="totals">
      <UiNotice>
        <p>{{ t(`c.monthEnd.notes.${data.month.status}`, { time: data.month.closed_at && format.dateTime(data.month.closed_at) }) }}</p>
        <p v-if="access.may('exportAccountingMonth')" class="text-muted">{{ t('c.monthEnd.contents') }}</p>
      </UiNotice>
      <template v-if="data.entries">
        <MonthFigures :totals="data" />
        <AccountTotals :accounts="data.accounts" />
        <TaxTotals :rows="data.tax" />
      </template>
      <EmptyState v-else :heading="t('c.monthEnd.empty')" :text="t('c.monthEnd.emptyText')" class="card" />
    </AsyncContent>
  </ConsolePage>
</template>
