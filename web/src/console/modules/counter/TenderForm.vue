<script setup lang="ts">
// Takes the cash for a held order, or cancels the hold.
import { computed, onMounted, ref, useTemplateRef } from 'vue'
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useCountdown } from '@/composables/useCountdown'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { isRefusal } from './useDurableRequest'
import { ignoreHeldEnter } from './useShortcuts'

const props = defineProps<{ order: Order }>()
// `tender` comes before the request, so that the amount can outlive a reload.
const emit = defineEmits<{ tender: [amount: number]; changed: [order: Order] }>()

const root = useTemplateRef('root')
const typed = ref<number>()
const isBlank = ref(true)
const tried = ref(false)
const due = computed(() => props.order.due ?? props.order.total)
const change = computed(() => (isBlank.value ? 0 : (typed.value ?? 0) - due.value.amount))
const { text: timeLeft } = useCountdown(() => props.order.hold_expires_at ?? undefined)
const focus = () => root.value?.querySelector('input')?.focus()

const { run, pending, problem } = useAsyncAction(async (step: (id: string) => Promise<Order>) => {
  try {
    emit('changed', await step(props.order.order_id))
  } catch (error) {
    // It may have worked, or the hold may have ended. If it was refused as paid, somebody else has the money.
    const now = await counterApi.order(props.order.order_id).catch(() => undefined)
    if (!now || now.status === props.order.status || (now.status === 'TICKETED' && isRefusal(error))) throw error
    emit('changed', now)
  }
})

function takeCash() {
  tried.value = true
  if (change.value < 0) return focus()
  emit('tender', due.value.amount + change.value)
  void run(counterApi.takeCash)
}

onMounted(focus)
</script>

<template>
  <form ref="root" class="space-y-3" novalidate @submit.prevent="takeCash" @keydown="ignoreHeldEnter" @keydown.esc.prevent="run(counterApi.cancel)">
    <p class="flex items-baseline justify-between gap-4">
      <span class="text-muted">{{ $t('c.counter.due') }}</span>
      <span class="text-3xl font-semibold" data-amount="due">{{ money(due) }}</span>
    </p>
    <div class="[&_input]:text-end [&_input]:text-xl" @input="isBlank = !($event.target as HTMLInputElement).value.trim()">
      <MoneyField
        v-model="typed"
        :label="$t('c.counter.tendered')"
        :hint="$t('c.counter.tenderedHint')"
        :error="tried && change < 0 ? $t('c.counter.short', { amount: money({ ...due, amount: -change }) }) : undefined"
      />
    </div>
    <p class="flex items-baseline justify-between gap-4" aria-live="polite">
      <span class="text-muted">{{ $t('c.counter.changeDue') }}</span>
      <span class="text-2xl font-semibold text-rail-deep">{{ change < 0 ? '–' : money({ ...due, amount: change }) }}</span>
    </p>
    <UiProblem :problem="problem" />
    <div class="flex flex-wrap gap-2 *:flex-1">
      <UiButton type="submit" variant="primary" :aria-busy="pending">{{ $t('c.counter.takeCash') }} <KeyHint name="Enter" /></UiButton>
      <UiButton aria-keyshortcuts="Escape" @click="run(counterApi.cancel)">{{ $t('c.counter.cancelHold') }} <KeyHint name="Esc" /></UiButton>
    </div>
    <p v-if="order.tickets.length" class="text-sm text-muted">{{ $t('c.counter.heldFor', { time: timeLeft }) }}</p>
  </form>
</template>
