<script setup lang="ts">
// A top-up's QR code, then its outcome.
import { useIntervalFn } from '@vueuse/core'
import { CircleCheck } from '@lucide/vue'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import CodePicture from '@/features/ticket/CodePicture.vue'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiSpinner from '@/ui/UiSpinner.vue'
import { useLive } from '../../shared/live'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { getTopUp, type TopUp } from './api'

const { id } = defineProps<{ id: string; way?: TopUp['way'] }>()
defineEmits<{ close: [] }>()

const format = useFormat()
const topUp = useResource((signal) => getTopUp(id, signal))
const reloadWhileOpen = (): unknown => topUp.data?.status === 'open' && !topUp.pending && topUp.reload()
useLive(['money'], reloadWhileOpen)
// Asking also makes the server query the provider, whose notification may have been lost.
useIntervalFn(reloadWhileOpen, 2_000)
</script>

<template>
  <UiDialog :heading="$t('a.billing.topUp.action')" @close="$emit('close')">
    <AsyncContent v-slot="{ data }" :of="topUp">
      <div v-if="data.status === 'open'" class="space-y-3 text-center">
        <template v-if="way?.svg">
          <p class="text-lg font-semibold">{{ $t('payment.scan', { method: $t(`payment.methods.${data.method}`) }) }}</p>
          <CodePicture :svg="way.svg" :label="$t('a.billing.topUp.code')" class="mx-auto size-60" />
        </template>
        <p role="status" class="flex items-center justify-center gap-3"><UiSpinner class="text-rail" />{{ $t('payment.waiting', { amount: ledgerAmount(data.amount) }) }}</p>
        <p v-if="data.payable_until" class="text-sm text-muted">{{ $t('a.billing.topUp.until', { time: format.time(data.payable_until) }) }}</p>
      </div>
      <p v-else-if="data.status === 'paid'" role="status" class="space-y-2 text-center text-lg font-semibold">
        <CircleCheck class="mx-auto size-12 text-rail" aria-hidden="true" />
        <span class="block">{{ $t('a.billing.topUp.paid', { amount: ledgerAmount(data.amount) }) }}</span>
      </p>
      <UiNotice v-else tone="warn">{{ $t('a.billing.topUp.closed') }}</UiNotice>
    </AsyncContent>
    <div class="mt-4 flex justify-end"><UiButton @click="$emit('close')">{{ $t('a.billing.topUp.back') }}</UiButton></div>
  </UiDialog>
</template>
