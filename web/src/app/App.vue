<script setup lang="ts">
import { onErrorCaptured, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { asProblem, type Problem } from '@/api/problem'
import { useStages } from '@/composables/useStages'
import { useNoticeStore } from '@/stores/notices'
import { useOrderStore } from '@/stores/orders'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiProblem from '@/ui/UiProblem.vue'
import { forgetPendingOrder } from '@/features/booking/pendingOrder'
import ChallengeDialog from '@/features/challenge/ChallengeDialog.vue'
import { useOfflineTrips } from '@/features/offline/useOfflineTrips'
import { useShopHead } from '@/features/shop/useShopHead'
import { useChallengeStore } from '@/stores/challenge'
import AppFooter from './AppFooter.vue'
import AppHeader from './AppHeader.vue'

const route = useRoute()
const router = useRouter()
const session = useSessionStore()
const settings = useSettingsStore()
const orders = useOrderStore()
const notices = useNoticeStore()
const challenge = useChallengeStore()
const failure = shallowRef<Problem>()
const stage = useStages(2)

onErrorCaptured((error) => {
  failure.value = asProblem(error)
  return false
})

useShopHead()
useOfflineTrips()

watch(() => route.fullPath, () => (failure.value = undefined))

// Another tab may sign somebody else in.
watch(
  () => session.username,
  (_now, before) => {
    if (!before) return
    orders.clear()
    notices.clear()
  },
)

watch(
  () => session.signedIn,
  (signedIn) => {
    if (signedIn) return
    forgetPendingOrder()
    if (route.meta['account']) void router.push({ name: 'sign-in', query: { next: route.fullPath } })
  },
)
</script>

<template>
  <div class="flex min-h-dvh flex-col">
    <AppHeader v-if="stage >= 1" />
    <!-- On a phone it fills the screen, so that the footer does not jump while a page loads. -->
    <main id="main" tabindex="-1" class="mx-auto w-full max-w-6xl grow px-4 py-6 outline-none max-sm:min-h-dvh sm:px-6 sm:py-10">
      <div class="mb-4 space-y-3 empty:hidden">
        <UiProblem v-if="settings.problem && !route.meta['offline']" :problem="settings.problem" :retry="settings.load" />
        <UiProblem v-if="failure" :problem="failure" />
      </div>
      <RouterView />
    </main>
    <AppFooter v-if="stage >= 2" />
    <ChallengeDialog v-if="challenge.shown" />
  </div>
</template>
