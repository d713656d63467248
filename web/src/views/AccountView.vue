<script setup lang="ts">
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import EmailSection from '@/features/account/EmailSection.vue'
import FactorSection from '@/features/account/FactorSection.vue'
import LetterLanguage from '@/features/account/LetterLanguage.vue'
import NotificationSection from '@/features/account/NotificationSection.vue'
import PasswordSection from '@/features/account/PasswordSection.vue'
import SessionsSection from '@/features/account/SessionsSection.vue'
import SignInPhoneSection from '@/features/account/SignInPhoneSection.vue'
import TravellersSection from '@/features/account/TravellersSection.vue'
import { useCanLinkPhone } from '@/features/account/useCanLinkPhone'
import { useSettingsStore } from '@/stores/settings'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const store = useSettingsStore()
const canLinkPhone = useCanLinkPhone()
const { data: me, problem, load } = useLoad(() => api.me())
void load()

const changed = (now: Me) => (me.value = now)
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('profile.heading') }}</h1>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-if="!me && !problem" :label="$t('common.loading')" :rows="3" />
    <template v-if="me">
      <SignInPhoneSection v-if="me.sign_in_phone || canLinkPhone" :me="me" @changed="load" />
      <EmailSection v-if="me.email || store.settings?.sends_email" :me="me" @changed="load" />
      <TravellersSection />
      <NotificationSection />
      <PasswordSection :username="me.username" :phone="me.sign_in_phone" />
      <FactorSection :me="me" @changed="load" />
      <SessionsSection />
      <LetterLanguage :me="me" @changed="changed" />
    </template>
  </div>
</template>
