<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { staffApi } from '@/api/staff'
import type { Order, Ticket, Waiver } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { waiverReasons } from './waiverReasons'

const { orderId, tickets } = defineProps<{ orderId: string; tickets: readonly Ticket[] }>()
const emit = defineEmits<{ changed: [now: Order]; close: [] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const chosen = ref(tickets.map(({ ticket_id }) => ticket_id))
const reason = ref<Waiver['reason']>('other')
const reasons = computed(() => waiverReasons.map((value) => ({ value, text: t(`staff.waiver.reasons.${value}`) })))

const sum = computed(() => {
  const prices = tickets.filter(({ ticket_id }) => chosen.value.includes(ticket_id)).map(({ price }) => price)
  const [first] = prices
  return first && { ...first, amount: prices.reduce((all, { amount }) => all + amount, 0) }
})

// The server lets staff refund any ticket, so the page points out what a buyer would be refused.
const leavesChild = computed(() => {
  const staying = tickets.filter(({ ticket_id }) => !chosen.value.includes(ticket_id))
  const hasAdult = (among: readonly Ticket[], leg: number) => among.some((each) => each.leg === leg && each.passenger.type !== 'child')
  return staying.some(({ leg }) => hasAdult(tickets, leg) && !hasAdult(staying, leg))
})

const { run: waive, pending, problem } = useAsyncAction(async () => {
  const waiver = { ticket_ids: chosen.value, reason: reason.value }
  const now = await staffApi.waiveFee(orderId, waiver, key.keyFor([orderId, waiver]))
  key.done()
  emit('changed', now)
})
</script>

<template>
  <UiDialog :heading="$t('staff.waiver.button')" @close="$emit('close')">
    <p class="mb-3 text-muted">{{ $t('staff.waiver.text') }}</p>
    <TicketChoice v-model="chosen" :tickets="tickets" />
    <UiNotice v-if="leavesChild" tone="warn" class="mt-4">{{ $t('staff.waiver.leavesChild') }}</UiNotice>
    <UiSelect v-model="reason" :label="$t('staff.waiver.reason')" :options="reasons" class="mt-4" />
    <p v-if="sum" class="mt-4 text-lg font-semibold" aria-live="polite">{{ $t('staff.waiver.sum', { amount: money(sum) }) }}</p>
    <UiProblem :problem="problem" class="mt-4" />
    <div class="mt-5 flex justify-end gap-3">
      <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
      <UiButton variant="danger" :disabled="!chosen.length" :pending="pending" @click="waive()">
        {{ $t('ticket.refundConfirm') }}
      </UiButton>
    </div>
  </UiDialog>
</template>
