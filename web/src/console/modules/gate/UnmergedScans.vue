<script setup lang="ts">
// A reminder on other pages that this device has gate scans to merge or review. It also starts the merging.
import { useRoute } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { useOfflineStore } from './offlineStore'

const route = useRoute()
const access = useAccessStore()
const offline = useOfflineStore()
</script>

<template>
  <UiNotice v-if="!route.meta.offline && (offline.unsent.length || offline.conflicts.length)" tone="warn" class="mb-4 print:hidden">
    {{ $t('c.gate.reminder', { unsent: offline.unsent.length, conflicts: offline.conflicts.length }) }}
    <RouterLink v-if="access.may('checkIn')" to="/gate" class="underline underline-offset-3">{{ $t('c.gate.open') }}</RouterLink>
    <RouterLink v-else-if="access.may('listDriverDepartures')" to="/driver" class="underline underline-offset-3">{{ $t('c.driver.title') }}</RouterLink>
  </UiNotice>
</template>
