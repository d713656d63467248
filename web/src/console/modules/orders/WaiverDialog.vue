<script setup lang="ts">
// Refunds all or part of the price of tickets or a card, however long ago they were used, for a reason that is recorded.
import { computed, ref, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Order, Ticket, Waiver } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { agencyShare } from '@/features/order/refundShare'
import RefundShares from '@/features/order/RefundShares.vue'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import UiNotice from '@/ui/UiNotice.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useResource } from '../../composables/useResource'
import CheckField from '../../ui/CheckField.vue'
import FormDialog from '../../ui/FormDialog.vue'
import MoneyField from '../../ui/MoneyField.vue'
import { ordersApi } from './api'
import { waiverReasons } from './waiverReasons'

const { order } = defineProps<{ order: Order; noCredit?: boolean; reseller?: string }>()
const emit = defineEmits<{ done: [refunded: Order]; close: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()
const key = useIdempotencyKey()
const tickets = order.tickets.filter(({ status }) => status === 'TICKETED')
const chosen = ref(tickets.map(({ ticket_id }) => ticket_id))
const reason = ref<Waiver['reason']>('other')
const reasons = computed(() => waiverReasons.map((value) => ({ value, text: t(`c.orders.waiver.reasons.${value}`) })))

const isChosen = ({ ticket_id }: Ticket) => chosen.value.includes(ticket_id)
const sum = computed(() => ({ ...order.total, amount: tickets.filter(isChosen).reduce((all, { price }) => all + price.amount, 0) }))
const isGiftCard = order.card?.kind === 'gift_card'
const isPartial = ref(false)
const amount = ref<number>()
const asCredit = ref(false)
// Staff may take a partial refund for a discount on a ticket that stays valid.
const endsTripAhead = computed(() => isPartial.value && tickets.some((ticket) => isChosen(ticket) && Date.parse(ticket.departs_at ?? '') > Date.now()))
const isEndConfirmed = ref(false)

// Without the reason, which changes no amount.
const request = computed(() => ({ ticket_ids: chosen.value, ...(isPartial.value && { amount: amount.value }), ...(asCredit.value && { as_credit: true }) }))
const isComplete = computed(() => Boolean((chosen.value.length || order.card) && (!isPartial.value || amount.value)))
const quote = useResource(
  async (signal) => (isComplete.value && access.may('quoteWaiver') ? ordersApi.quoteWaiver(order.order_id, { ...request.value, reason: 'other' }, signal) : undefined),
  { watch: request },
)
const quoted = computed(() => (quote.problem || quote.pending ? undefined : quote.data))
const toReturn = computed(() => quoted.value?.to_return ?? (order.card ? undefined : { ...sum.value, amount: (isPartial.value && amount.value) || sum.value.amount }))

// The server lets staff refund any ticket, so the page points out what a buyer would be refused.
const leavesChild = computed(() => {
  const staying = tickets.filter((ticket) => !isChosen(ticket))
  const hasAdult = (among: readonly Ticket[], leg: number) => among.some((each) => each.leg === leg && each.passenger.type !== 'child')
  return staying.some(({ leg }) => hasAdult(tickets, leg) && !hasAdult(staying, leg))
})

const { run, pending, problem } = useAsyncAction(async () => {
  const waiver = { ...request.value, reason: reason.value }
  emit('done', await ordersApi.waiveFee(order.order_id, waiver, key.keyFor(waiver)))
})
// A refusal of the earlier amount would hide what the new quote says.
watch(request, () => (problem.value = undefined))
</script>

<template>
  <FormDialog
    :heading="$t('c.orders.waiver.action')"
    :action="$t('ticket.refundConfirm')"
    :disabled="!isComplete || (endsTripAhead && !isEndConfirmed)"
    :pending="pending"
    :problem="problem ?? quote.problem"
    danger
    @submit="run"
    @close="emit('close')"
  >
    <p class="text-muted">{{ $t(order.card ? 'c.orders.waiver.cardText' : 'c.orders.waiver.text') }}</p>
    <TicketChoice v-if="!order.card" v-model="chosen" :tickets="tickets" />
    <UiNotice v-if="leavesChild" tone="warn">{{ $t('c.orders.waiver.leavesChild') }}</UiNotice>
    <UiSelect v-model="reason" :label="$t('c.orders.waiver.reason')" :options="reasons" />
    <div v-if="!isGiftCard">
      <CheckField v-model="isPartial" :label="$t('c.orders.waiver.partial')" />
      <MoneyField v-if="isPartial" v-model="amount" :label="$t('c.orders.waiver.amount')" :hint="$t(order.card ? 'c.orders.waiver.partOfCard' : 'c.orders.waiver.partOfTickets')" class="mb-2" />
      <UiNotice v-if="endsTripAhead" tone="warn" class="mb-2">
        {{ $t('c.orders.waiver.tripAhead') }}
        <CheckField v-model="isEndConfirmed" :label="$t('c.orders.waiver.endTickets')" />
      </UiNotice>
      <CheckField v-if="store.settings?.vouchers && !noCredit" v-model="asCredit" :label="$t('c.orders.waiver.asCredit')" :hint="$t('c.orders.waiver.creditHint')" />
    </div>
    <div v-if="isComplete && !quote.problem" class="space-y-1" aria-live="polite">
      <p v-if="toReturn" class="text-lg font-semibold">{{ $t('c.orders.waiver.sum', { amount: money(toReturn) }) }}</p>
      <RefundShares :shares="quoted?.refunded_to" />
      <p v-if="reseller && agencyShare(quoted?.refunded_to)" class="text-sm wrap-anywhere">{{ $t('c.resellers.collectsAt', { name: reseller }) }}</p>
    </div>
  </FormDialog>
</template>
