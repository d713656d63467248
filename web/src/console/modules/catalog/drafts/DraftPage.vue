<script setup lang="ts">
// The review of a draft: its changes, its difference from the catalog in force, and its activation.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useIntervalFn } from '@vueuse/core'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { confirmAction } from '../../../composables/confirm'
import { useFormat } from '../../../composables/useFormat'
import { useResource } from '../../../composables/useResource'
import ActionMenu from '../../../ui/ActionMenu.vue'
import AsyncContent from '../../../ui/AsyncContent.vue'
import ConsolePage from '../../../ui/ConsolePage.vue'
import EmptyState from '../../../ui/EmptyState.vue'
import LinkButton from '../../../ui/LinkButton.vue'
import { draftsApi } from '../api'
import FeedFailure from '../feed/FeedFailure.vue'
import FeedReport from '../feed/FeedReport.vue'
import type { Draft } from '../types'
import { useWorkingDraft } from '../workingDraft'
import DraftChanges from './DraftChanges.vue'
import DraftNameDialog from './DraftNameDialog.vue'
import DraftReview from './DraftReview.vue'
import DraftState from './DraftState.vue'

const { id } = defineProps<{ id: string }>()

const { t } = useI18n()
const format = useFormat()
const router = useRouter()
const access = useAccessStore()
const working = useWorkingDraft()
const draft = useResource((signal) => draftsApi.get(id, signal))
const isRenaming = ref(false)
const isOpen = computed(() => draft.data?.state === 'open')

useIntervalFn(() => draft.data && !['open', 'activated'].includes(draft.data.state) && !draft.pending && draft.reload(), 3000)
watch(() => draft.data, (now) => now?.id === working.source && working.choose(now))

const change = (heading: string, action: string, run: () => Promise<unknown>, text?: string) => confirmAction({ heading, text, action, danger: true, run: () => run().finally(draft.reload) })

async function remove(shown: Draft) {
  const run = () => draftsApi.remove(shown)
  if (!(await confirmAction({ heading: t('c.catalog.delete.heading', { name: shown.name }), text: t('c.catalog.draft.deleteText'), action: t('c.ui.delete'), danger: true, run }))) return draft.reload()
  if (working.source === id) working.choose()
  await router.push('/catalog')
}

function edit(shown: Draft) {
  working.choose(shown)
  return router.push('/catalog/services')
}

const actionsOf = (shown: Draft) => [
  isOpen.value && access.may('renameDraft') && { text: t('c.catalog.draft.rename'), run: () => (isRenaming.value = true) },
  isOpen.value && shown.feed !== null && access.may('deleteDraftFeed') &&
    { text: t('c.catalog.feed.remove'), run: () => change(t('c.catalog.feed.remove'), t('c.ui.delete'), () => draftsApi.removeFeed(shown), t('c.catalog.feed.removeText')) },
  !['scheduled', 'activating'].includes(shown.state) && access.may('deleteDraft') && { text: t('c.catalog.draft.delete'), danger: true, run: () => remove(shown) },
]
const cancelSchedule = () => change(t('c.catalog.activation.cancel'), t('c.ui.confirm'), () => draftsApi.cancelSchedule(id), t('c.catalog.activation.cancelText'))
</script>

<template>
  <ConsolePage :heading="draft.data?.name" :description="draft.data?.comment" :back="{ to: '/catalog', text: $t('c.catalog.draft.title') }">
    <template #tags><DraftState v-if="draft.data" :draft="draft.data" /></template>
    <template v-if="draft.data" #actions>
      <UiButton v-if="draft.data.state !== 'activated'" @click="edit(draft.data)">{{ $t(isOpen && access.may('putDraftEntity') ? 'c.catalog.draft.continue' : 'c.catalog.draft.browse') }}</UiButton>
      <ActionMenu :label="$t('c.ui.actions')" :actions="actionsOf(draft.data)" />
    </template>
    <AsyncContent v-slot="{ data }" :of="draft">
      <FeedFailure v-if="data.failure" :failure="data.failure" />
      <UiNotice v-if="data.version" tone="good">
        <div class="flex flex-wrap items-center justify-between gap-3">
          {{ $t('c.catalog.activation.done', { number: data.version }) }}
          <LinkButton v-if="access.may('compareCatalogVersions')" :to="`/catalog/history/${data.version}`">{{ $t('c.catalog.activation.showVersion') }}</LinkButton>
        </div>
      </UiNotice>
      <UiNotice v-else-if="data.progress">{{ $t('c.catalog.feed.importing', { percent: data.progress.percent }) }}</UiNotice>
      <EmptyState v-else-if="!data.changes && !data.feed" :heading="$t('c.catalog.draft.empty')" :text="$t('c.catalog.draft.emptyText')" class="card" />
      <template v-else>
        <UiNotice v-if="data.schedule" tone="warn">
          <div class="flex flex-wrap items-center justify-between gap-3">
            {{ $t('c.catalog.activation.scheduled', { time: format.dateTime(data.schedule.at), policy: $t(`c.catalog.activation.policies.${data.schedule.on_conflict}`) }) }}
            <UiButton v-if="access.may('cancelDraftActivation')" @click="cancelSchedule">{{ $t('c.catalog.activation.cancel') }}</UiButton>
          </div>
        </UiNotice>
        <FeedReport v-if="data.feed?.report" :draft-id="id" :format="data.feed.format" :report="data.feed.report" />
        <DraftChanges v-if="data.changes && access.may('listDraftChanges')" :draft="data" @changed="draft.reload" />
        <DraftReview v-if="access.may('getDraftDifference') && access.may('getDraftImpact')" :draft="data" @changed="draft.reload" />
      </template>
    </AsyncContent>
    <DraftNameDialog v-if="isRenaming" :draft="draft.data" @saved="draft.reload" @close="isRenaming = false" />
  </ConsolePage>
</template>
