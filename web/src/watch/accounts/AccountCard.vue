<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { locale } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { api } from '../api'
import type { Account } from '../types'
import StatusBadge from '../ui/StatusBadge.vue'

const { account } = defineProps<{ account: Account }>()
defineEmits<{ edit: []; delete: [] }>()

const code = ref('')
const isRequested = ref(false)
const isConnecting = computed(() => !account.is_ready && !account.message.en)
watch([() => account.picture, () => account.message.en, () => account.is_ready], () => (isRequested.value = false))

// Submits the code that the server asked for, or starts a new sign-in.
const { run, pending, problem } = useAsyncAction(async () => {
  if (account.asks_for_text && !code.value.trim()) return
  await (account.asks_for_text ? api.answer(account.name, code.value.normalize('NFKC').trim()) : api.requestSignIn(account.name))
  code.value = ''
  isRequested.value = true
})
</script>

<template>
  <li class="card min-w-0 space-y-3 p-5">
    <div class="flex items-start justify-between gap-3">
      <div class="min-w-0 wrap-anywhere">
        <h2 class="text-lg font-semibold">{{ account.name }}</h2>
        <p class="text-sm text-muted">{{ [account.username, $t(`w.accounts.method.${account.sign_in}`)].filter(Boolean).join(' · ') }}</p>
      </div>
      <StatusBadge v-if="account.is_ready" tone="good">{{ $t('w.accounts.signedIn') }}</StatusBadge>
      <StatusBadge v-else-if="isConnecting" tone="quiet">{{ $t('w.accounts.connecting') }}</StatusBadge>
      <StatusBadge v-else tone="warn">{{ $t('w.accounts.signedOut') }}</StatusBadge>
    </div>
    <!-- A QR code needs a real white ground, also in dark mode. -->
    <img
      v-if="account.picture"
      :src="`data:image/png;base64,${account.picture}`"
      :alt="$t(account.asks_for_text ? 'w.accounts.captcha' : 'w.accounts.qrCode')"
      class="mx-auto w-52 rounded-lg bg-[#fff] [image-rendering:pixelated]"
    />
    <form v-if="account.asks_for_text" class="flex items-end gap-2" @submit.prevent="run()">
      <UiTextField v-model="code" class="grow" :label="$t(account.picture ? 'w.accounts.captcha' : 'w.accounts.smsCode')" autocomplete="one-time-code" :maxlength="20" />
      <UiButton type="submit" variant="primary" :pending="pending">{{ $t('w.accounts.submitCode') }}</UiButton>
    </form>
    <p v-else-if="!account.is_ready && !isConnecting" class="wrap-anywhere">{{ account.message[locale] }}</p>
    <UiNotice v-if="isRequested">{{ $t('w.accounts.requested') }}</UiNotice>
    <UiProblem :problem="problem" />
    <p v-if="!account.can_change" class="text-sm text-muted">{{ $t(account.is_default ? 'w.accounts.default' : 'w.form.sharedFile') }}</p>
    <div class="flex flex-wrap gap-2 empty:hidden">
      <UiButton v-if="!account.is_ready && !isConnecting && !account.asks_for_text" :pending="pending" @click="run()">
        {{ $t(account.sign_in === 'code' ? 'w.accounts.newCode' : 'common.retry') }}
      </UiButton>
      <UiButton v-if="account.can_change" @click="$emit('edit')">{{ $t('w.form.edit') }}</UiButton>
      <UiButton v-if="account.can_change" @click="$emit('delete')">{{ $t('w.form.delete') }}</UiButton>
    </div>
  </li>
</template>
