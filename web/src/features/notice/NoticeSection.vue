<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useNoticeStore } from '@/stores/notices'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiProblem from '@/ui/UiProblem.vue'
import NoticeItem from './NoticeItem.vue'

// `onlyNew`: the latest unread notices, as a banner above the trips.
const { onlyNew } = defineProps<{ onlyNew?: boolean }>()

const bannerMax = 2

const store = useNoticeStore()

// What was unread when this was opened stays marked until it is left.
const seenBefore = ref<number>()
watch(
  () => store.newest,
  (newest) => {
    if (!newest) return
    seenBefore.value ??= store.seen
    store.markSeen()
  },
  { immediate: true },
)
void store.refresh()

const isNew = (number: number): boolean => number > (seenBefore.value ?? 0)
const shown = computed(() => (onlyNew ? store.listed.filter(({ number }) => isNew(number)).slice(0, bannerMax) : store.listed))
const { run: more, pending, problem } = useAsyncAction(store.loadMore)
</script>

<template>
  <section v-if="shown.length" :aria-label="$t('trip.tabs.updates')" class="card mb-3 px-4 sm:px-5">
    <ul class="divide-y divide-line">
      <NoticeItem v-for="notice in shown" :key="notice.number" :notice="notice" :fresh="isNew(notice.number)" />
    </ul>
    <UiProblem :problem="problem" class="mb-3" />
    <UiButton v-if="!onlyNew && store.nextCursor" variant="quiet" class="mb-2" :pending="pending" @click="more()">{{ $t('trip.more') }}</UiButton>
  </section>
  <UiEmpty v-else-if="!onlyNew" :heading="$t('trip.empty.updates')" :text="$t('trip.emptyText.updates')" />
</template>
