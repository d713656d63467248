<script setup lang="ts">
// Imports one table from the operator's former system: its template, the preview of a file, and the import.
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../composables/useFormat'
import CheckField from '../../ui/CheckField.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import LinkButton from '../../ui/LinkButton.vue'
import PageSection from '../../ui/PageSection.vue'
import StatTile from '../../ui/StatTile.vue'
import { fileMegabytesMax, importApi, importKinds, type ImportKind, type ImportResult } from './api'
import ProblemList from './ProblemList.vue'
import SampleTable from './SampleTable.vue'

const orderList = { path: '/orders', needs: 'listAnyOrders', title: 'c.orders.title' } as const
// Where the imported records are.
const lists = {
  customers: { path: '/customers', needs: 'listCustomers', title: 'c.customers.title' },
  bookings: orderList,
  passes: orderList,
  vouchers: { path: '/voucher-register', needs: 'searchRegister', title: 'c.vouchers.register.title' },
} as const

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const kind = ref<ImportKind>(importKinds[0])
const notify = ref(false)
const file = shallowRef<File>()
const result = shallowRef<ImportResult>()

const kinds = computed(() => importKinds.map((value) => ({ value, text: t(`c.movingIn.kinds.${value}`) })))
const isTooLarge = computed(() => (file.value?.size ?? 0) > fileMegabytesMax * 2 ** 20)
const mayNotify = computed(() => kind.value === 'bookings' || kind.value === 'passes')

const template = useAsyncAction((type: 'csv' | 'xlsx') => importApi.template(kind.value, type))
const preview = useAsyncAction(async (chosen: File) => {
  file.value = chosen
  if (isTooLarge.value) return
  // A copy, so that what is imported is what was previewed, even if the file is saved again.
  file.value = new File([await chosen.arrayBuffer()], chosen.name)
  result.value = await importApi.preview(kind.value, file.value)
})
const run = useAsyncAction(async () => {
  result.value = await importApi.run(kind.value, file.value!, mayNotify.value && notify.value)
})
const isBusy = computed(() => preview.pending.value || run.pending.value)

function reset(): void {
  file.value = result.value = preview.problem.value = run.problem.value = undefined
  notify.value = false
}
watch(kind, reset)

function choose({ target }: Event): void {
  const input = target as HTMLInputElement
  const [chosen] = input.files ?? []
  if (!chosen) return
  reset()
  void preview.run(chosen)
  // So that the same file can be chosen again once it is corrected.
  input.value = ''
}
</script>

<template>
  <ConsolePage :description="t('c.movingIn.description')">
    <PageSection :heading="t('c.movingIn.file')">
      <div class="max-w-3xl space-y-4">
        <UiSelect v-model="kind" :label="t('c.movingIn.kind')" :options="kinds" :disabled="isBusy" class="max-w-xs" />
        <p>{{ t(`c.movingIn.hints.${kind}`) }}</p>
        <div class="flex flex-wrap gap-2">
          <label
            class="inline-flex min-h-11 cursor-pointer items-center rounded-[9px] bg-rail px-4 font-medium text-white outline-offset-2 outline-rail has-focus-visible:outline-3 has-disabled:bg-line has-disabled:text-ink"
          >
            {{ t('c.movingIn.choose') }}
            <input type="file" accept=".csv,.tsv,.txt,.xlsx" :disabled="isBusy" class="sr-only" @change="choose" />
          </label>
          <template v-if="access.may('getImportTemplate')">
            <UiButton @click="template.run('xlsx')">{{ t('c.movingIn.template', { format: 'Excel' }) }}</UiButton>
            <UiButton @click="template.run('csv')">{{ t('c.movingIn.template', { format: 'CSV' }) }}</UiButton>
          </template>
        </div>
        <UiProblem :problem="template.problem.value ?? preview.problem.value" />
        <UiNotice v-if="isTooLarge" tone="danger">{{ t('c.movingIn.tooLarge', { size: fileMegabytesMax }) }}</UiNotice>
      </div>
    </PageSection>

    <UiLoading v-if="preview.pending.value" :label="t('c.movingIn.checking')" />
    <PageSection v-else-if="result && file" :heading="t(result.imported ? 'c.movingIn.imported' : 'c.movingIn.preview')" :description="file.name">
      <div class="space-y-4">
        <UiNotice v-if="result.problem_count && result.imported" tone="warn">{{ t('c.movingIn.partly', { added: format.number(result.added), count: format.number(result.problem_count) }) }}</UiNotice>
        <UiNotice v-else-if="result.problem_count" tone="danger">{{ t('c.movingIn.hasProblems', { count: format.number(result.problem_count) }) }}</UiNotice>
        <UiNotice v-else-if="result.imported" tone="good">{{ t('c.movingIn.done') }}</UiNotice>
        <UiNotice v-else>{{ t(result.added ? 'c.movingIn.ready' : 'c.movingIn.nothingNew') }}</UiNotice>
        <UiNotice v-if="result.ignored_columns.length" tone="warn" class="wrap-anywhere">{{ t('c.movingIn.ignored', { columns: result.ignored_columns.join(', ') }) }}</UiNotice>
        <ProblemList v-if="result.problem_count" :problems="result.problems" />
        <template v-if="result.imported || !result.problem_count">
          <div class="grid grid-cols-2 gap-3 lg:grid-cols-4">
            <StatTile :label="t('c.movingIn.rows')" :value="format.number(result.rows)" />
            <StatTile :label="t(`c.movingIn.added.${kind}`)" :value="format.number(result.added)" />
            <StatTile :label="t('c.movingIn.existing')" :value="format.number(result.existing)" />
            <StatTile v-if="kind !== 'customers'" :label="t('c.movingIn.value')" :value="money(result.value)" />
          </div>
          <SampleTable v-if="!result.imported && result.sample.length" :kind="kind" :rows="result.sample" />
          <LinkButton v-if="result.imported && access.may(lists[kind].needs)" :to="lists[kind].path">{{ t('c.movingIn.open', { page: t(lists[kind].title) }) }}</LinkButton>
          <div v-if="result.added && !result.imported && access.may('runImport')" class="space-y-3">
            <CheckField v-if="mayNotify" v-model="notify" :label="t('c.movingIn.notify')" :hint="t('c.movingIn.notifyHint')" :disabled="isBusy" />
            <UiProblem :problem="run.problem.value" />
            <p v-if="run.problem.value">{{ t('c.movingIn.interrupted') }}</p>
            <UiButton variant="primary" :pending="run.pending.value" @click="run.run()">{{ t('c.movingIn.run') }}</UiButton>
          </div>
        </template>
      </div>
    </PageSection>
  </ConsolePage>
</template>
