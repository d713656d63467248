<script setup lang="ts">
// A version of the catalog: its difference from another, its export and the rollback to it.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useFormat } from '../../../composables/useFormat'
import { useResource } from '../../../composables/useResource'
import { useUrlState } from '../../../composables/useUrlState'
import AsyncContent from '../../../ui/AsyncContent.vue'
import ConsolePage from '../../../ui/ConsolePage.vue'
import DetailList from '../../../ui/DetailList.vue'
import PageSection from '../../../ui/PageSection.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import { versionsApi } from '../api'
import DifferenceView from '../drafts/DifferenceView.vue'
import RollbackDialog from './RollbackDialog.vue'
import { sourceText } from './sourceText'

const props = defineProps<{ number: string }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const number = Number(props.number)
const query = useUrlState({ from: '' })
const isRollingBack = ref(false)
const { run: save, pending: isSaving, problem: saveProblem } = useAsyncAction(() => versionsApi.export(number))

const loaded = useResource(
  async (signal) => {
    const [{ versions }, { difference }] = await Promise.all([versionsApi.list(signal), versionsApi.difference(number, Number(query.from) || undefined, signal)])
    return { versions, difference }
  },
  { watch: () => query.from },
)
const version = computed(() => loaded.data?.versions.find((each) => each.number === number))
const others = computed(() => [
  { value: '', text: t('c.catalog.history.previous') },
  ...(loaded.data?.versions ?? []).filter((each) => each.number !== number).map((each) => ({ value: String(each.number), text: t('c.catalog.history.numbered', { number: each.number }) })),
])
</script>

<template>
  <ConsolePage :heading="$t('c.catalog.history.numbered', { number })" :back="{ to: '/catalog/history', text: $t('c.catalog.history.title') }">
    <template #tags><StatusTag v-if="version?.in_force" tone="good">{{ $t('c.catalog.history.inForce') }}</StatusTag></template>
    <template v-if="version" #actions>
      <UiButton v-if="access.may('exportCatalogVersion')" :pending="isSaving" @click="save()">{{ $t('c.ui.export') }}</UiButton>
      <UiButton v-if="!version.in_force && access.may('rollBackCatalog')" variant="danger" @click="isRollingBack = true">{{ $t('c.catalog.history.rollBackTo') }}</UiButton>
    </template>
    <UiProblem :problem="saveProblem" />
    <AsyncContent v-slot="{ data }" :of="loaded">
      <DetailList
        v-if="version"
        class="card p-4"
        :items="[
          { label: $t('c.catalog.history.time'), value: format.dateTime(version.created_at) },
          { label: $t('c.catalog.history.source'), value: sourceText(version) },
          { label: $t('c.catalog.author'), value: version.author },
          { label: $t('c.catalog.comment'), value: version.comment },
        ]"
      />
      <PageSection :heading="$t('c.catalog.difference.title')">
        <UiSelect v-model="query.from" :label="$t('c.catalog.history.compareWith')" :options="others" class="mb-3 max-w-xs" />
        <DifferenceView :difference="data.difference" />
      </PageSection>
    </AsyncContent>
    <RollbackDialog v-if="isRollingBack" :number="number" @close="isRollingBack = false" />
  </ConsolePage>
</template>
