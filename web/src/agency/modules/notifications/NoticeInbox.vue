<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useList } from '@/console/composables/useList'
import CheckField from '@/console/ui/CheckField.vue'
import EmptyState from '@/console/ui/EmptyState.vue'
import ListPager from '@/console/ui/ListPager.vue'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useLive } from '../../shared/live'
import { listNotices, markRead } from './api'
import NoticeItem from './NoticeItem.vue'

const { t } = useI18n()
const list = useList({ filters: { unread: '' }, load: ({ unread, cursor }, signal) => listNotices({ unread, before: cursor }, signal) })
useLive(['inbox'], list.reload)

const onlyUnread = computed({ get: () => list.filters.unread === 'true', set: (isOn) => (list.filters.unread = isOn ? 'true' : '') })
// Up to the newest that is shown, so that one which arrives meanwhile stays unread.
const newest = computed(() => list.rows?.[0]?.notice_id)
const { run: mark, problem } = useAsyncAction(async (which: Parameters<typeof markRead>[0]) => {
  await markRead(which)
  await list.reload()
})
</script>

<template>
  <div class="flex flex-wrap items-center justify-between gap-2">
    <CheckField v-model="onlyUnread" :label="t('a.notifications.inbox.onlyUnread', { count: list.page?.unread ?? 0 })" />
    <UiButton v-if="list.isFirst" :disabled="!list.page?.unread || !newest" @click="mark({ up_to: newest })">{{ t('a.notifications.inbox.markAll') }}</UiButton>
  </div>
  <UiProblem :problem="problem" />
  <div class="card overflow-hidden">
    <UiProblem v-if="list.problem" :problem="list.problem" :retry="list.reload" data-state="error" class="m-3" />
    <LoadingRows v-else-if="!list.rows" />
    <EmptyState v-else-if="list.rows.length === 0" :heading="t(onlyUnread ? 'a.notifications.inbox.allRead' : 'a.notifications.inbox.empty')" :text="t('a.notifications.inbox.emptyText')" />
    <ul v-else class="divide-y divide-line" :aria-label="t('a.notifications.inbox.title')">
      <NoticeItem v-for="notice in list.rows" :key="notice.notice_id" :notice="notice" @read="mark({ notice_id: notice.notice_id })" />
    </ul>
    <ListPager :list="list" :label="t('a.notifications.inbox.title')" />
  </div>
</template>
