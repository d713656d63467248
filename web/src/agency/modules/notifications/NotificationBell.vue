<script setup lang="ts">
import { computed } from 'vue'
import { Bell } from '@lucide/vue'
import { useResource } from '@/console/composables/useResource'
import { useLive } from '../../shared/live'
import { listNotices } from './api'

const inbox = useResource((signal) => listNotices({ limit: 1 }, signal))
const count = computed(() => inbox.data?.unread ?? 0)
useLive(['inbox'], inbox.reload)
</script>

<template>
  <RouterLink
    to="/notifications"
    :aria-label="count ? $t('a.notifications.bell', { count }) : $t('a.notifications.title')"
    class="relative order-3 grid size-10 shrink-0 place-items-center rounded-lg hover:bg-rail-soft"
  >
    <Bell class="size-5" aria-hidden="true" />
    <span v-if="count" class="absolute top-0.5 right-0 min-w-4.5 rounded-full bg-danger px-1 text-center text-xs/4.5 font-semibold text-white">{{ count > 99 ? '99+' : count }}</span>
  </RouterLink>
</template>
