<script setup lang="ts">
import { useRoute, useRouter } from 'vue-router'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { ownPath } from '@/features/account/ownPath'
import { comeBack } from '@/features/account/providerSignIn'
import { useSessionStore } from '@/stores/session'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const route = useRoute()
const router = useRouter()
const session = useSessionStore()

const away = comeBack()
const { code, error, state } = route.query
const { run: finish, problem } = useAsyncAction(async () => {
  // The server logs a refusal for the operator, and answers with what the user can do.
  const outcome = error ? { error: String(error) } : { code: String(code) }
  await session.returnFrom({ ...outcome, state: String(state), secret: away?.secret ?? '' })
  await router.replace(ownPath(away?.next))
})
// Somebody may have opened this address by hand.
const canFinish = Boolean(away && (code || error) && state)
if (canFinish) void finish()
</script>

<template>
  <UiLoading v-if="canFinish && !problem" :label="$t('common.loading')" />
  <UiEmpty v-else whole-page :heading="$t('account.providerFailed')" :text="$t('account.providerFailedText')">
    <UiProblem :problem="problem" class="mt-4" />
    <RouterLink to="/sign-in" class="mt-4 inline-flex min-h-11 items-center text-rail underline underline-offset-4">
      {{ $t('account.signIn') }}
    </RouterLink>
  </UiEmpty>
</template>
