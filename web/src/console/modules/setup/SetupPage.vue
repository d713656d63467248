<script setup lang="ts">
// The first run. Each step is derived from what the server has, so a reload resumes it.
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import AdministratorStep from './AdministratorStep.vue'
import { getSetup } from './api'
import NeedsLinkStep from './NeedsLinkStep.vue'
import OperatorStep from './OperatorStep.vue'
import ReviewStep from './ReviewStep.vue'
import { resumeSetup, type DraftStep } from './setupDraft'
import { useSetupToken } from './setupToken'
import StepList, { type Step } from './StepList.vue'
import TimetableStep from './TimetableStep.vue'

const router = useRouter()
const session = useSessionStore()
const access = useAccessStore()
const store = useSettingsStore()
const token = useSetupToken()

async function firstOpenStep(signal: AbortSignal): Promise<Step | 'forbidden' | undefined> {
  if ((await getSetup(signal)).needs_administrator) return 'administrator'
  token.value = null
  if (session.signedIn) await access.refresh()
  if (!session.signedIn) return void router.replace({ name: 'sign-in', query: { next: '/setup' } })
  store.settings = await api.settings()
  if (store.settings.has_trains) return void router.replace('/go-live')
  return access.may('activateDraft') ? resumeSetup(signal) : 'forbidden'
}

const state = useResource(firstOpenStep)
const chosen = ref<DraftStep>()
const step = computed(() => chosen.value ?? state.data)
watch(() => state.data, () => (chosen.value = undefined))
</script>

<template>
  <div class="mx-auto max-w-4xl">
    <h1 class="mb-4 text-2xl font-semibold">{{ $t('c.setup.title') }}</h1>
    <AsyncContent :of="state">
      <UiNotice v-if="step === 'forbidden'" tone="warn">
        {{ $t('c.setup.needsAdministrator') }}
        <RouterLink to="/" class="link">{{ $t('c.ui.home') }}</RouterLink>
      </UiNotice>
      <template v-else-if="step">
        <StepList :current="step" class="mb-5" />
        <NeedsLinkStep v-if="step === 'administrator' && !token" />
        <AdministratorStep v-else-if="step === 'administrator' && token" :token="token" :done="state.reload" />
        <OperatorStep v-else-if="step === 'operator'" @done="chosen = $event" />
        <TimetableStep v-else-if="step === 'timetable'" @back="chosen = 'operator'" @done="chosen = 'review'" />
        <ReviewStep v-else-if="step === 'review'" :done="state.reload" @back="chosen = $event" />
      </template>
    </AsyncContent>
  </div>
</template>
