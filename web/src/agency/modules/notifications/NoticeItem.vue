<script setup lang="ts">
import { computed } from 'vue'
import { Check } from '@lucide/vue'
import { useFormat } from '@/console/composables/useFormat'
import StatusTag from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import { serverText } from '../../shared/serverText'
import { pnrLink } from '../disruptions/api'
import SupersededLink from '../disruptions/SupersededLink.vue'
import { stateGroups } from '../tasks/filters'
import type { Notice } from './api'

const { notice } = defineProps<{ notice: Notice }>()
const emit = defineEmits<{ read: [] }>()

const pages: Record<string, string> = { low_balance: '/billing?own=1', endpoint_disabled: '/callbacks', schedule_refused: '/schedules', office_ending: '/offices' }
// Where the events of a merged notification are listed.
const lists: Record<string, string> = {
  alert_terminal_offline: '/terminals?status=offline',
  alert_task_failed: `/tasks?state=${stateGroups.unsuccessful}`,
  alert_task_uncertain: `/tasks?state=${stateGroups.unclear}`,
  alert_task_done: '/tasks?state=DONE',
  alert_low_balance: '/',
  alert_application: '/users?status=waiting',
  disruption: '/disruptions',
}

const format = useFormat()
const access = useAccessStore()
const title = computed(() => serverText(notice, 'title'))
const moreKey = computed(() => (notice.kind === 'disruption' ? 'a.disruptions.more' : 'a.notifications.alerts.more'))
const link = computed(() => {
  if (notice.kind === 'disruption') return notice.pnr ? pnrLink(notice.pnr) : `/disruptions?reference=${notice.subject}`
  if (notice.task_id) return `/tasks/${notice.task_id}`
  if (notice.kind in lists && notice.subject && access.may('getMember')) return `/users/${notice.subject}`
  return notice.terminal_id && access.may('getTerminal') ? `/terminals/${notice.terminal_id}` : (pages[notice.kind] ?? lists[notice.kind])
})
</script>

<template>
  <li class="flex items-start gap-3 px-4 py-3">
    <span class="mt-2 size-2 shrink-0 rounded-full" :class="{ 'bg-rail': !notice.read }" aria-hidden="true" />
    <div class="min-w-0 grow">
      <p class="flex flex-wrap items-center gap-x-2 wrap-anywhere" :class="{ 'font-semibold': !notice.read }">
        <span v-if="!notice.read" class="sr-only">{{ $t('a.notifications.inbox.unread') }}</span>
        <RouterLink v-if="link" :to="link" class="text-rail hover:underline" @click="notice.read || emit('read')">{{ title }}</RouterLink>
        <span v-else>{{ title }}</span>
        <StatusTag v-if="notice.kind === 'announcement'">{{ $t('a.notifications.kinds.announcement') }}</StatusTag>
      </p>
      <p class="whitespace-pre-line wrap-anywhere" v-text="serverText(notice, 'text')" />
      <SupersededLink v-if="notice.superseded" :reference="notice.subject" />
      <p v-if="notice.count > 1">
        <RouterLink :to="lists[notice.kind] ?? '/'" class="link" @click="notice.read || emit('read')">{{ $t(moreKey, { count: notice.count - 1 }) }}</RouterLink>
      </p>
      <time :datetime="notice.at" class="text-sm text-muted">{{ format.dateTime(notice.at) }}</time>
    </div>
    <button
      v-if="!notice.read"
      type="button"
      class="grid size-9 shrink-0 place-items-center rounded-lg hover:bg-rail-soft"
      :title="$t('a.notifications.inbox.markOne')"
      :aria-label="`${$t('a.notifications.inbox.markOne')}: ${title}`"
      @click="emit('read')"
    >
      <Check class="size-4" aria-hidden="true" />
    </button>
  </li>
</template>
