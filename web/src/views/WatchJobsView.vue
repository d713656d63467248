<script setup lang="ts">
import { shallowRef, useTemplateRef } from 'vue'
import { api } from '@/api/endpoints'
import type { WatchJob } from '@/api/types'
import ReachNotice from '@/features/account/ReachNotice.vue'
import OfflineNotice from '@/features/offline/OfflineNotice.vue'
import { useLiveLoad } from '@/features/trip/useLiveLoad'
import WatchCard from '@/features/watch/WatchCard.vue'
import { useWatchDraftStore } from '@/features/watch/watchDraft'
import WatchForm from '@/features/watch/WatchForm.vue'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const draft = useWatchDraftStore()
const heading = useTemplateRef<HTMLElement>('heading')
const jobs = shallowRef<WatchJob[]>()
const { problem, offlineSince, reload } = useLiveLoad({ load: async () => (jobs.value = await api.watchJobs()) })

function closeForm(): void {
  draft.close()
  heading.value?.focus()
  void reload()
}
</script>

<template>
  <div class="mx-auto max-w-3xl space-y-4">
    <h1 ref="heading" tabindex="-1" class="mb-2 text-2xl font-semibold tracking-tight sm:text-3xl">{{ $t('watch.heading') }}</h1>
    <p class="text-muted">{{ $t('watch.intro') }}</p>
    <ReachNotice about="watch" />
    <WatchForm v-if="draft.isOpen" @added="closeForm" @cancel="closeForm" />
    <UiButton v-else variant="primary" @click="draft.isOpen = true">{{ $t('watch.add') }}</UiButton>
    <OfflineNotice v-if="offlineSince" :saved-at="offlineSince" />
    <UiProblem :problem="problem" :retry="reload" />
    <UiLoading v-if="!jobs && !problem" :label="$t('common.loading')" />
    <ul v-else-if="jobs?.length" class="space-y-3">
      <li v-for="job in jobs" :key="job.watch_id"><WatchCard :job="job" @changed="reload" /></li>
    </ul>
    <UiEmpty v-else-if="jobs && !draft.isOpen" :heading="$t('watch.empty')" :text="$t('watch.emptyText')" />
  </div>
</template>
