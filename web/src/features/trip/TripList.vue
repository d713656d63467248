<script setup lang="ts">
import { computed, ref } from 'vue'
import { api } from '@/api/endpoints'
import type { Booking } from '@/api/types'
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
const bookings = computed(() => ids.value?.flatMap((id) => store.bookingOf(id) ?? []))
const hasMore = ref(false)
let wanted = pageSize

// Any trip may have moved, so all that are shown are loaded again.
async function load(): Promise<void> {
  void notices.refresh()
  const keep = store.beginRead()
  const loaded: Booking[] = []
  let cursor: string | undefined
  do {
    const page = await api.bookings(when, Math.min(wanted - loaded.length, pageSizeMax), cursor)
    loaded.push(...page.bookings)
    cursor = page.next_cursor ?? undefined
  } while (cursor && loaded.length < wanted)
  ids.value = [...new Set(loaded.map((booking) => keep(booking).booking_id))]
  hasMore.value = cursor !== undefined
}

async function restore(): Promise<string | undefined> {
  const saved = when === 'upcoming' ? await accountTrips() : undefined
  if (saved) ids.value ??= saved.trips.map(({ booking }) => store.restore(booking).booking_id)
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
    <UiLoading v-if="!bookings && !problem" :label="$t('common.loading')" />
    <ul v-else-if="bookings?.length" :aria-label="$t(`trip.tabs.${when}`)" class="space-y-3">
      <li v-for="booking in bookings" :key="booking.booking_id"><TripCard :booking="booking" :upcoming="when === 'upcoming'" /></li>
    </ul>
    <UiEmpty v-else-if="bookings" :heading="$t(`trip.empty.${when}`)" :text="$t(`trip.emptyText.${when}`)">
      <RouterLink to="/" class="mt-2 inline-flex min-h-11 items-center text-rail underline underline-offset-4">{{ $t('trip.book') }}</RouterLink>
    </UiEmpty>
    <div v-if="hasMore" class="pt-2 text-center">
      <UiButton :pending="more.pending.value" @click="more.run()">{{ $t('trip.more') }}</UiButton>
    </div>
  </div>
</template>
