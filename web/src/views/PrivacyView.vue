<script setup lang="ts">
import { ref } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import EraseAccount from '@/features/account/EraseAccount.vue'
import PhoneSection from '@/features/account/PhoneSection.vue'
import { saveFile } from '@/features/order/saveFile'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { data: me, load } = useLoad(() => api.me())
void load()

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
    <PhoneSection v-if="!me?.sign_in_phone" />
    <section class="card space-y-4 p-5">
      <h2 class="text-xl font-semibold">{{ $t('privacy.exportHeading') }}</h2>
      <p>{{ $t('privacy.exportText') }}</p>
      <UiProblem :problem="failed" />
      <UiNotice v-if="ordersOmitted">{{ $t('privacy.ordersOmitted') }}</UiNotice>
      <UiButton :pending="downloading" @click="download()">{{ $t('privacy.export') }}</UiButton>
    </section>
    <EraseAccount :me="me" />
  </div>
</template>
