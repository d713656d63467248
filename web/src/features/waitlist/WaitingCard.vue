<script setup lang="ts">
import { onBeforeUnmount, ref, watch } from 'vue'
import type { Order } from '@/api/types'
import { useOrderActions } from '@/features/order/useOrderActions'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import WishList from './WishList.vue'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ stale: [] }>()

const { cancel } = useOrderActions(() => order.order_id)
const asking = ref(false)

// The queue moves by itself.
const againMs = 15_000
const timer = setInterval(() => order.status === 'PAID' && emit('stale'), againMs)
onBeforeUnmount(() => clearInterval(timer))

async function cancelNow() {
  if (await cancel.run()) asking.value = false
}

watch(cancel.problem, (problem) => problem?.status === 409 && emit('stale'))
</script>

<template>
  <section v-if="order.waits_for" class="card space-y-4 p-5 sm:p-6">
    <div class="flex flex-wrap items-start justify-between gap-3">
      <div>
        <h2 class="text-xl font-semibold">{{ $t('waitlist.waitingFor') }}</h2>
        <p class="text-muted">
          {{ $t('waitlist.until', { time: `${dayText(dayOf(order.waits_for.ends_at))} ${clockTime(order.waits_for.ends_at)}` }) }}
        </p>
      </div>
      <p v-if="order.status === 'PAID'" class="text-end">
        <span class="block text-sm text-muted">{{ $t('waitlist.paid') }}</span>
        <span class="text-2xl font-semibold">{{ money(order.waits_for.deposit) }}</span>
      </p>
    </div>
    <WishList :wishes="order.waits_for.wishes" />
    <p v-if="order.waits_for.added_trains" class="text-muted">{{ $t('waitlist.addedTrainsToo') }}</p>
    <p class="text-sm text-muted">{{ $t('waitlist.rule') }}</p>
    <div v-if="order.status === 'PAID'" class="text-end">
      <UiButton variant="danger" @click="asking = true">{{ $t('waitlist.stop') }}</UiButton>
    </div>
    <UiDialog v-if="asking" :heading="$t('waitlist.stop')" @close="asking = false">
      <p class="mb-5">{{ $t('waitlist.stopConfirm', { amount: money(order.waits_for.deposit) }) }}</p>
      <UiProblem :problem="cancel.problem.value" class="mb-4" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="asking = false">{{ $t('waitlist.keep') }}</UiButton>
        <UiButton variant="danger" :pending="cancel.pending.value" @click="cancelNow">{{ $t('waitlist.stop') }}</UiButton>
      </div>
    </UiDialog>
  </section>
</template>
