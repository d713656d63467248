<script setup lang="ts">
import { ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import EraseAccount from '@/features/account/EraseAccount.vue'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'

const phone = ref('')
const { problem: unread, load } = useLoad(async () => {
  phone.value = (await api.phone()).phone ?? ''
})
void load()

const saved = ref(false)
const { run: setPhone, pending, problem } = useAsyncAction(async () => {
  saved.value = false
  phone.value = (await (phone.value.trim() ? api.setPhone(phone.value.trim()) : api.erasePhone())).phone ?? ''
  saved.value = true
})
const ordersOmitted = ref(false)
const { run: download, pending: downloading, problem: failed } = useAsyncAction(async () => {
  const text = await api.personalData()
  saveFile(new Blob([text], { type: 'application/json' }), 'chepiao.json')
  ordersOmitted.value = !(JSON.parse(text) as { all_orders: boolean }).all_orders
})
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('privacy.heading') }}</h1>
    <section class="card p-5">
      <form class="space-y-4" @submit.prevent="setPhone()">
        <UiTextField v-model="phone" :label="$t('privacy.phone')" :hint="$t('privacy.phoneHint')" autocomplete="tel" />
        <UiProblem :problem="problem ?? unread" />
        <div class="flex items-center gap-4">
          <UiButton type="submit" :pending="pending">{{ $t('privacy.save') }}</UiButton>
          <span role="status">{{ saved ? $t('privacy.saved') : '' }}</span>
        </div>
      </form>
    </section>
    <section class="card space-y-4 p-5">
      <h2 class="text-xl font-semibold">{{ $t('privacy.exportHeading') }}</h2>
      <p>{{ $t('privacy.exportText') }}</p>
      <UiProblem :problem="failed" />
      <UiNotice v-if="ordersOmitted">{{ $t('privacy.ordersOmitted') }}</UiNotice>
      <UiButton :pending="downloading" @click="download()">{{ $t('privacy.export') }}</UiButton>
    </section>
    <EraseAccount />
  </div>
</template>
