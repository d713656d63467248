<script setup lang="ts">
// The first run of an agency-only server: its administrator, then the company's name and time zone.
import { useRouter } from 'vue-router'
import { api } from '@/api/endpoints'
import { useResource } from '@/console/composables/useResource'
import { versionsApi } from '@/console/modules/catalog/api'
import AdministratorStep from '@/console/modules/setup/AdministratorStep.vue'
import { getSetup } from '@/console/modules/setup/api'
import NeedsLinkStep from '@/console/modules/setup/NeedsLinkStep.vue'
import { useSetupToken } from '@/console/modules/setup/setupToken'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import type { Company } from './api'
import CompanyStep from './CompanyStep.vue'

const router = useRouter()
const session = useSessionStore()
const access = useAccessStore()
const token = useSetupToken()

type Step = { name: 'administrator' } | { name: 'company'; saved?: Company }

async function openStep(signal: AbortSignal): Promise<Step | undefined> {
  if ((await getSetup(signal)).needs_administrator) return { name: 'administrator' }
  token.value = null
  if (session.signedIn) await access.refresh()
  if (!session.signedIn) return void router.replace({ name: 'sign-in', query: { next: '/setup' } })
  const { has_trains: hasTrains, operator_name: name, zone } = await api.settings()
  // A timetable's zone is changed with its times, in the operator console.
  if (hasTrains || !access.may('activateDraft')) return void router.replace('/')
  return { name: 'company', saved: (await versionsApi.list(signal)).in_force > 0 ? { name, zone } : undefined }
}

const step = useResource(openStep)
</script>

<template>
  <div class="mx-auto max-w-3xl">
    <h1 class="mb-4 text-2xl font-semibold">{{ $t('a.setup.title') }}</h1>
    <AsyncContent :of="step">
      <CompanyStep v-if="step.data?.name === 'company'" :saved="step.data.saved" />
      <AdministratorStep v-else-if="token" :token="token" :done="step.reload" />
      <NeedsLinkStep v-else-if="!step.pending" />
    </AsyncContent>
  </div>
</template>
