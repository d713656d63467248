<script setup lang="ts">
// The page of an invitation's link. An existing account signs in as usual, so its second factor applies.
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { useAsyncAction } from '@/composables/useAsyncAction'
import AccountForm from '@/features/account/AccountForm.vue'
import ProviderButton from '@/features/account/ProviderButton.vue'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import LinkButton from '../../ui/LinkButton.vue'
import LoadingRows from '../../ui/LoadingRows.vue'
import { useSetupToken } from '../setup/setupToken'
import { accessApi } from './api'
import InviteeForm from './InviteeForm.vue'
import { invitedRole } from './names'

const rolePages = new Map([['clerk', '/counter'], ['gate', '/gate'], ['driver', '/driver'], ['driver_standard', '/driver']])

const router = useRouter()
const access = useAccessStore()
const session = useSessionStore()
const token = useSetupToken('chepiao.invitation-token')
const wantsNewAccount = ref(false)

const preview = useResource(async () => (token.value ? accessApi.previewInvitation(token.value) : undefined), { watch: token })
const signsIn = computed(() => preview.data?.has_account && !wantsNewAccount.value)

async function enter(): Promise<void> {
  await access.refresh()
  await router.replace(rolePages.get(preview.data?.invitation.role ?? '') ?? '/')
}

const { run: acceptSignedIn, pending, problem } = useAsyncAction(async () => {
  await accessApi.acceptOwnInvitation(token.value ?? '')
  await enter()
})
</script>

<template>
  <div class="mx-auto max-w-md space-y-4">
    <h1 class="text-2xl font-semibold">{{ $t('c.access.accept.title') }}</h1>
    <template v-if="!token || preview.problem">
      <UiProblem :problem="preview.problem" />
      <UiNotice v-if="!token" tone="warn">{{ $t('c.access.accept.noToken') }}</UiNotice>
      <LinkButton to="/">{{ $t('account.signIn') }}</LinkButton>
    </template>
    <LoadingRows v-else-if="!preview.data || preview.pending" />
    <div v-else class="card space-y-4 p-5">
      <p class="wrap-anywhere">
        {{ $t('c.access.accept.text', { inviter: preview.data.invitation.invited_by, email: preview.data.invitation.email, role: invitedRole(preview.data.invitation) }) }}
      </p>
      <template v-if="signsIn">
        <UiNotice>{{ $t('c.access.accept.hasAccount') }}</UiNotice>
        <UiProblem :problem="problem" />
        <!-- It stays mounted, so that its event arrives after signing in. -->
        <div v-show="!session.signedIn">
          <AccountForm @done="acceptSignedIn()" />
          <ProviderButton class="mt-5" next="/console/invitation" />
        </div>
        <template v-if="session.signedIn">
          <UiButton variant="primary" class="w-full" :pending="pending" @click="acceptSignedIn()">{{ $t('c.access.accept.as', { name: session.username }) }}</UiButton>
          <UiButton class="w-full" @click="session.signOut()">{{ $t('c.access.accept.otherAccount') }}</UiButton>
        </template>
        <UiButton variant="quiet" class="w-full" @click="wantsNewAccount = true">{{ $t('c.access.accept.newAccount') }}</UiButton>
      </template>
      <InviteeForm v-else :token="token" :email="preview.data.invitation.email" :done="enter" />
    </div>
  </div>
</template>
