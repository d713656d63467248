<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { get } from '@/api/client'
import { api } from '@/api/endpoints'
import type { Me } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import { useAccessStore } from '@/stores/access'
import { useSessionStore } from '@/stores/session'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import AccountHoldings from './AccountHoldings.vue'
import OwnPasswordField from './OwnPasswordField.vue'

defineProps<{ me?: Me }>()

const access = useAccessStore()
const session = useSessionStore()
const router = useRouter()
const sure = ref(false)
const form = reactive({ username: '', password: '' })
const { data: holdings, load: loadHoldings } = useLoad((signal) => get('/me/holdings', { signal }))

function begin(): void {
  sure.value = true
  void loadHoldings()
}

const { run: erase, pending, problem } = useAsyncAction(async () => {
  // Only what the page has named can be given up.
  await api.eraseAccount({ ...form, ...(holdings.value && { forfeit: true }) })
  await session.signOut()
  await router.push('/')
})
</script>

<template>
  <section class="card space-y-4 border-danger p-5">
    <h2 class="text-xl font-semibold">{{ $t('privacy.eraseHeading') }}</h2>
    <p>{{ $t('privacy.eraseText') }}</p>
    <ul class="list-disc space-y-1 ps-5 text-muted">
      <li>{{ $t('privacy.eraseOrders') }}</li>
      <li>{{ $t('privacy.eraseInvoices') }}</li>
      <li>{{ $t('privacy.eraseOpen') }}</li>
      <li v-if="access.worksHere">{{ $t('privacy.eraseRole') }}</li>
    </ul>
    <UiButton v-if="!sure" variant="danger" @click="begin">{{ $t('privacy.erase') }}</UiButton>
    <form v-else class="space-y-4" @submit.prevent="erase()">
      <AccountHoldings v-if="holdings" :holdings="holdings" />
      <UiTextField v-model="form.username" :label="$t('account.username')" :hint="me?.username" autocomplete="off" :maxlength="64" />
      <OwnPasswordField v-model="form.password" :phone="me?.sign_in_phone" />
      <UiProblem :problem="problem" />
      <div class="flex flex-wrap gap-3">
        <UiButton type="submit" variant="danger" :disabled="!form.username || !form.password" :pending="pending">
          {{ $t('privacy.eraseConfirm') }}
        </UiButton>
        <UiButton @click="sure = false">{{ $t('common.cancel') }}</UiButton>
      </div>
    </form>
  </section>
</template>
