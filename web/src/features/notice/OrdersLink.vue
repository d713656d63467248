<script setup lang="ts">
import { onBeforeUnmount, onMounted, watch } from 'vue'
import { useNoticeStore } from '@/stores/notices'
import { useSessionStore } from '@/stores/session'

const session = useSessionStore()
const notices = useNoticeStore()

const look = () => session.signedIn && document.visibilityState === 'visible' && void notices.refresh()

watch(() => session.signedIn, look, { immediate: true })
onMounted(() => document.addEventListener('visibilitychange', look))
onBeforeUnmount(() => document.removeEventListener('visibilitychange', look))
</script>

<template>
  <RouterLink to="/orders" class="on-rail relative flex min-h-11 items-center gap-1.5 rounded px-2 sm:px-3">
    {{ $t('app.orders') }}
    <span
      v-if="notices.unseen"
      class="min-w-5 rounded-full bg-stripe px-1.5 text-center text-sm leading-5 font-semibold text-on-stripe max-sm:absolute max-sm:-end-2.5 max-sm:-top-0.5"
    >
      <span aria-hidden="true">{{ notices.unseen }}</span>
      <span class="sr-only">{{ $t('notice.unseen', { count: notices.unseen }) }}</span>
    </span>
  </RouterLink>
</template>
