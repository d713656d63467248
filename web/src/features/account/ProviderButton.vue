<script setup lang="ts">
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { nameOf } from '@/i18n/serverTexts'
import { useSettingsStore } from '@/stores/settings'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { leave } from './providerSignIn'

// Signing in with the operator's identity provider, where there is one.
const { next } = defineProps<{ next: string }>()

const store = useSettingsStore()
const { run: go, pending, problem } = useAsyncAction(async () => {
  const { url, secret } = await api.beginProviderSignIn()
  leave({ secret, next })
  location.assign(url)
})
</script>

<template>
  <div v-if="store.settings?.sign_in_provider" class="space-y-3 border-t border-line pt-5">
    <UiProblem :problem="problem" />
    <UiButton class="w-full" :pending="pending" @click="go()">
      {{ nameOf({ name: store.settings.sign_in_provider.title_zh, name_en: store.settings.sign_in_provider.title_en }) }}
    </UiButton>
  </div>
</template>
