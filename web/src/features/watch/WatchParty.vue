<script setup lang="ts">
// What each passenger of a job has. Left out while the job's status says it all.
import { computed } from 'vue'
import type { WatchJob } from '@/api/types'
import { hasForeignTicket, type WatchedPassenger } from './jobState'

const { job } = defineProps<{ job: WatchJob }>()

const party = computed(() => job.party ?? [])
const isShown = computed(() => party.value.some((each) => each.order_id !== (job.order_id ?? undefined) || (each.order_id && each.order_status !== job.order_status) || each.status === 'TICKETED'))

function textOf(who: WatchedPassenger): string {
  const { status, order_status: order } = who
  if (status === 'ORDERED' || (status === 'WAITING' && order)) return `watch.status.${order ?? status}`
  if (hasForeignTicket(who)) return 'watch.party.foreign'
  return `watch.party.${status === 'WAITING' && job.status !== 'WATCHING' ? 'none' : status}`
}
</script>

<template>
  <ul v-if="isShown" class="space-y-1 rounded-[10px] bg-paper px-4 py-3" :aria-label="$t('watch.party.heading')">
    <li v-for="(each, index) in party" :key="index" class="flex flex-wrap justify-between gap-x-4">
      <span class="font-medium wrap-anywhere">{{ each.name }}</span>
      <RouterLink v-if="each.order_id" :to="{ name: 'order', params: { id: each.order_id } }" class="text-rail underline underline-offset-4">{{ $t(textOf(each)) }}</RouterLink>
      <span v-else :class="{ 'text-warn': each.status === 'WAITING' }">{{ $t(textOf(each)) }}</span>
    </li>
  </ul>
</template>
