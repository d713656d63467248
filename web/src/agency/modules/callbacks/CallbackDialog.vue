<script setup lang="ts">
// One callback with its attempts.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import DetailList from '@/console/ui/DetailList.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useScope } from '../../shared/useScope'
import { getCallback, resendCallback, type CallbackDetail } from './api'
import CallbackState from './CallbackState.vue'

type Attempt = CallbackDetail['tries'][number]

const { task } = defineProps<{ task: string; isOfDisruption?: boolean }>()
const emit = defineEmits<{ resent: []; close: [] }>()

const { t, te } = useI18n()
const format = useFormat()
const scope = useScope('getMemberCallback')
const mayResend = !scope.isStaff || useAccessStore().may('replayMemberCallback')
const callback = useResource((signal) => getCallback(scope, task, signal), { refreshMs: 2_000 })
const { run: resend, pending, problem } = useAsyncAction(async () => {
  await resendCallback(scope, task)
  emit('resent')
  await callback.reload()
})

// Without a status, `said` is the server's reason and not the receiver's response.
function responseOf({ status, said }: Attempt): string {
  const key = `a.callbacks.reasons.${said.replaceAll(' ', '_')}`
  return status === 0 && te(key) ? t(key) : said
}
const columns = computed((): Column<Attempt>[] => [
  { id: 'number', header: '#', secondary: true },
  { id: 'at', header: t('a.callbacks.time'), text: (row) => format.dateTime(row.at) },
  { id: 'status', header: 'HTTP', text: (row) => row.status || '–' },
  { id: 'said', header: t('a.callbacks.response') },
])
</script>

<template>
  <UiDialog :heading="isOfDisruption ? t('a.disruptions.callback.heading') : t('a.callbacks.heading', { task })" wide @close="emit('close')">
    <AsyncContent v-slot="{ data }" :of="callback">
      <div class="space-y-4">
        <DetailList
          :items="[
            { id: 'state', label: t('a.ui.status') },
            { label: t('a.ui.user'), value: scope.isStaff ? data.user : '' },
            { label: t('a.disruptions.reference'), value: data.reference },
            { label: t('a.callbacks.address'), value: data.url },
            { label: t('a.callbacks.created'), value: format.dateTime(data.created_at) },
            { label: t('a.callbacks.nextAttempt'), value: data.next_at && format.dateTime(data.next_at) },
          ]"
        >
          <template #state><CallbackState :state="data.state" /></template>
        </DetailList>
        <DataTable :label="t('a.callbacks.attempts')" :rows="[...data.tries].reverse()" :columns="columns" :row-key="(row) => row.number" :empty-heading="t('a.callbacks.noAttempts')">
          <template #said="{ row }"><span class="wrap-anywhere">{{ responseOf(row) }}</span></template>
        </DataTable>
        <UiNotice v-if="problem?.code === 'not_allowed'" tone="danger">{{ t('a.callbacks.enableFirst') }}</UiNotice>
        <UiProblem v-else :problem="problem" />
        <div class="flex flex-wrap justify-end gap-2">
          <LinkButton v-if="!data.disruption_id" :to="`/tasks/${data.task_id}`">{{ t('a.callbacks.openTask') }}</LinkButton>
          <UiButton v-if="mayResend" variant="primary" :pending="pending" @click="resend">{{ t('a.callbacks.resend') }}</UiButton>
        </div>
      </div>
    </AsyncContent>
  </UiDialog>
</template>
