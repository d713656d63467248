<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const session = useSessionStore()
const token = useRoute().hash.slice(1)
const done = ref(false)
const outcome = ref<{ key: string; email: string }>()

const { run, pending, problem } = useAsyncAction(async () => {
  await api.confirmEmail({ token })
  done.value = true
})
void run()

// The link may have done its work the first time.
const { run: sendAgain, pending: sending, problem: sendProblem } = useAsyncAction(async () => {
  const { email, email_confirmed } = await api.me()
  if (!email_confirmed) await api.askConfirmation({})
  outcome.value = { key: email_confirmed ? 'profile.alreadyConfirmed' : 'profile.sentAgain', email }
  problem.value = undefined
})
</script>

<template>
  <div class="mx-auto max-w-md">
    <h1 class="mb-5 text-3xl font-semibold tracking-tight">{{ $t('profile.confirmEmail') }}</h1>
    <div class="card space-y-4 p-5 sm:p-6">
      <UiLoading v-if="pending" :label="$t('common.loading')" :rows="1" />
      <UiProblem :problem="problem" />
      <UiNotice v-if="done" tone="good">{{ $t('profile.emailConfirmed') }}</UiNotice>
      <UiNotice v-if="outcome" tone="good">{{ $t(outcome.key, { email: outcome.email }) }}</UiNotice>
      <template v-if="problem?.code === 'code_invalid'">
        <UiProblem :problem="sendProblem" />
        <UiButton v-if="session.signedIn" :pending="sending" @click="sendAgain()">{{ $t('recovery.sendAgain') }}</UiButton>
        <RouterLink v-else :to="{ name: 'sign-in', query: { next: '/account' } }" class="flex min-h-11 items-center text-rail underline">{{ $t('profile.signInToSendAgain') }}</RouterLink>
      </template>
      <RouterLink v-else-if="!pending" to="/account" class="flex min-h-11 items-center text-rail underline">{{ $t('profile.heading') }}</RouterLink>
    </div>
  </div>
</template>
