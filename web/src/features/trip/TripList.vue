<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import OfflineNotice from '@/features/offline/OfflineNotice.vue'
import { accountTrips } from '@/features/offline/offlineSync'
import { useNoticeStore } from '@/stores/notices'
import { useOrderStore } from '@/stores/orders'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import TripCard from './TripCard.vue'
import { useLiveLoad } from './useLiveLoad'

const { when } = defineProps<{ when: 'upcoming' | 'past' }>()

const pageSize = 20
const pageSizeMax = 100

const store = useOrderStore()
const notices = useNoticeStore()
const ids = ref<string[]>()
const orders = computed(() => ids.value?.flatMap((id) => store.byId.get(id) ?? []))
const hasMore = ref(false)
let wanted = pageSize

// Any trip may have moved, so all that are shown are loaded again.
async function load(): Promise<void> {
  void notices.refresh()
  const keep = store.beginRead()
  const loaded: Order[] = []
  let cursor: string | undefined
  do {
    const page = await api.trips(when, Math.min(wanted - loaded.length, pageSizeMax), cursor)
    loaded.push(...page.orders)
    cursor = page.next_cursor ?? undefined
  } while (cursor && loaded.length < wanted)
  ids.value = [...new Set(loaded.map((order) => keep(order).order_id))]
  hasMore.value = cursor !== undefined
}

async function restore(): Promise<string | undefined> {
  const saved = when === 'upcoming' ? await accountTrips() : undefined
  if (saved && !ids.value) {
    for (const { order } of saved.trips) store.byId.set(order.order_id, order)
    ids.value = saved.trips.map(({ order }) => order.order_id)
  }
  return saved?.savedAt
}

const { problem, offlineSince, reload } = useLiveLoad({ load, restore })
const more = useAsyncAction(() => {
  wanted = (ids.value?.length ?? 0) + pageSize
  return reload()
})
</script>

<template>
  <div class="space-y-3">
    <OfflineNotice v-if="offlineSince" :saved-at="offlineSince" />
    <UiProblem :problem="problem" :retry="reload" />
    <UiLoading v-if="!orders && !problem" :label="$t('common.loading')" />
    <ul v-else-if="orders?.length" :aria-label="$t(`trip.tabs.${when}`)" class="space-y-3">
      <li v-for="order in orders" :key="order.order_id"><TripCard :order="order" :upcoming="when === 'upcoming'" /></li>
    </ul>
    <UiEmpty v-else-if="orders" :heading="$t(`trip.empty.${when}`)" :text="$t(`trip.emptyText.${when}`)">
      <RouterLink to="/" class="mt-2 inline-flex min-h-11 items-center text-rail underline underline-offset-4">{{ $t('trip.book') }}</RouterLink>
    </UiEmpty>
    <div v-if="hasMore" class="pt-2 text-center">
      <UiButton :pending="more.pending.value" @click="more.run()">{{ $t('trip.more') }}</UiButton>
    </div>
  </div>
</template>
