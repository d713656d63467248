<script setup lang="ts">
// Refunds tickets in full, or what is unused of a card, for a reason that is recorded.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order, Ticket, Waiver } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import FormDialog from '../../ui/FormDialog.vue'
import { ordersApi } from './api'
import { waiverReasons } from './waiverReasons'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ done: [refunded: Order]; close: [] }>()

const { t } = useI18n()
const key = useIdempotencyKey()
const tickets = order.tickets.filter(({ status }) => status === 'TICKETED')
const chosen = ref(tickets.map(({ ticket_id }) => ticket_id))
const reason = ref<Waiver['reason']>('other')
const reasons = computed(() => waiverReasons.map((value) => ({ value, text: t(`c.orders.waiver.reasons.${value}`) })))

const isChosen = ({ ticket_id }: Ticket) => chosen.value.includes(ticket_id)
const sum = computed(() => ({ ...order.total, amount: tickets.filter(isChosen).reduce((all, { price }) => all + price.amount, 0) }))
// A waiver has no quote, and the order does not say what was withheld.
const mayReturnDiscount = order.tickets.some(({ status, discounts }) => status !== 'TICKETED' && discounts?.length)

// The server lets staff refund any ticket, so the page points out what a buyer would be refused.
const leavesChild = computed(() => {
  const staying = tickets.filter((ticket) => !isChosen(ticket))
  const hasAdult = (among: readonly Ticket[], leg: number) => among.some((each) => each.leg === leg && each.passenger.type !== 'child')
  return staying.some(({ leg }) => hasAdult(tickets, leg) && !hasAdult(staying, leg))
})

const { run, pending, problem } = useAsyncAction(async () => {
  const waiver = { ticket_ids: chosen.value, reason: reason.value }
  emit('done', await ordersApi.waiveFee(order.order_id, waiver, key.keyFor(waiver)))
})
</script>

<template>
  <FormDialog
    :heading="$t('c.orders.waiver.action')"
    :action="$t('ticket.refundConfirm')"
    :disabled="!chosen.length && !order.card"
    :pending="pending"
    :problem="problem"
    danger
    @submit="run"
    @close="emit('close')"
  >
    <p class="text-muted">{{ $t(order.card ? 'c.orders.waiver.cardText' : 'c.orders.waiver.text') }}</p>
    <TicketChoice v-if="!order.card" v-model="chosen" :tickets="tickets" />
    <UiNotice v-if="leavesChild" tone="warn">{{ $t('c.orders.waiver.leavesChild') }}</UiNotice>
    <UiSelect v-model="reason" :label="$t('c.orders.waiver.reason')" :options="reasons" />
    <p v-if="!order.card" class="text-lg font-semibold" aria-live="polite">{{ $t('c.orders.waiver.sum', { amount: money(sum) }) }}</p>
    <p v-if="mayReturnDiscount" class="text-sm text-muted">{{ $t('c.orders.waiver.returnedDiscount') }}</p>
  </FormDialog>
</template>
