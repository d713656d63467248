<script setup lang="ts">
// The driver's departures, or one of them. They share a route, so that one stored page opens both without a network.
import { ref, watch } from 'vue'
import { useUrlState } from '../../composables/useUrlState'
import { cachePage } from '../gate/offlinePage'
import { useOfflineStore } from '../gate/offlineStore'
import OwnDepartures from './OwnDepartures.vue'
import RunPage from './RunPage.vue'

const url = useUrlState({ departure: '' })
const offline = useOfflineStore()
const isCached = ref<boolean>()

watch(
  () => offline.isOnline && offline.lists.some(({ run }) => run),
  async (canStore) => {
    if (!canStore || isCached.value) return
    void navigator.storage?.persist?.()
    isCached.value = await cachePage('/console/driver').catch(() => false)
  },
  { immediate: true },
)
</script>

<template>
  <div class="max-w-2xl space-y-4">
    <RunPage v-if="url.departure" :id="url.departure" :key="url.departure" />
    <OwnDepartures v-else />
    <p v-if="isCached !== undefined" class="text-sm text-muted">{{ $t(isCached ? 'c.gate.pageCached' : 'c.gate.pageNotCached') }}</p>
  </div>
</template>
