<script setup lang="ts">
// The downloaded boarding lists. They are refreshed while this is shown and the server can be reached.
import { computed, onMounted, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useIntervalFn } from '@vueuse/core'
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import PageSection from '../../ui/PageSection.vue'
import DeparturePicker from './DeparturePicker.vue'
import type { BoardingList } from './gateStorage'
import { cachePage } from './offlinePage'
import { listsMax, useOfflineStore } from './offlineStore'
import { useGateText } from './useGateText'

const { served } = defineProps<{ served?: string }>()

const refreshEveryMs = 120_000

const { t } = useI18n()
const text = useGateText()
const offline = useOfflineStore()
const isPicking = ref(false)
const pageIsCached = ref<boolean>()
const servedIsMissing = computed(() => served !== undefined && !offline.lists.some(({ departure }) => departure.id === served))
const lists = computed(() => [...offline.lists].sort((a, b) => Date.parse(a.departure.departsAt) - Date.parse(b.departure.departsAt)))
const scanned = computed(() => new Set(offline.admitted.map(({ ticket }) => ticket.ticket_id)))

const checkedIn = ({ tickets }: BoardingList) => tickets.filter((ticket) => ticket.checked_in || scanned.value.has(ticket.ticket_id)).length

async function keepPage() {
  pageIsCached.value = await cachePage('/console/gate').catch(() => false)
}

const { run: download, pending, problem } = useAsyncAction(async (id: string) => {
  isPicking.value = false
  await offline.download(id)
  // Asks the browser not to evict unmerged scans when the disk fills up.
  void navigator.storage?.persist?.()
  await keepPage()
})

// A list that cannot be refreshed stays as it is, and shows its age.
async function refresh() {
  await offline.ready
  if (!offline.isOnline || offline.lists.length === 0) return
  await offline.prune()
  const results = await Promise.allSettled(offline.lists.map(({ departure }) => offline.download(departure.id, { onlyIfKept: true })))
  if (!pageIsCached.value && results.some(({ status }) => status === 'fulfilled')) await keepPage()
}
onMounted(refresh)
useIntervalFn(refresh, refreshEveryMs)
</script>

<template>
  <PageSection :heading="t('c.gate.lists')">
    <div class="space-y-3">
      <p v-if="!lists.length" class="text-muted">{{ t('c.gate.listsText') }}</p>
      <ul v-else class="space-y-3">
        <li v-for="list in lists" :key="list.departure.id" class="flex items-center justify-between gap-3">
          <div class="min-w-0">
            <p class="font-medium">{{ text.departure(list.departure) }}</p>
            <p class="text-sm text-muted">{{ t('c.gate.listState', { count: checkedIn(list), all: list.tickets.length, time: text.time(list.downloadedAt) }) }}</p>
          </div>
          <UiButton variant="quiet" :aria-label="`${t('c.gate.remove')}: ${list.departure.service}`" @click="offline.removeList(list.departure.id)">
            {{ t('c.gate.remove') }}
          </UiButton>
        </li>
      </ul>
      <UiNotice v-if="lists.length && pageIsCached !== undefined" :tone="pageIsCached ? 'good' : 'warn'">
        {{ t(pageIsCached ? 'c.gate.pageCached' : 'c.gate.pageNotCached') }}
      </UiNotice>
      <UiProblem :problem="problem" />
      <p v-if="lists.length >= listsMax" class="text-muted">{{ t('c.gate.listsFull', { count: listsMax }) }}</p>
      <UiButton v-else-if="servedIsMissing" variant="primary" :pending="pending" @click="download(served!)">{{ t('c.gate.downloadThis') }}</UiButton>
      <UiButton v-else :pending="pending" @click="isPicking = true">{{ t('c.gate.download') }}</UiButton>
    </div>
    <DeparturePicker v-if="isPicking" :heading="t('c.gate.download')" @pick="download" @close="isPicking = false" />
  </PageSection>
</template>
