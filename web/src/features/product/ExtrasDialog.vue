<script setup lang="ts">
// Adds extras to a ticket and the rest of its journey, or removes them, at a quoted cost.
import { computed, ref, shallowRef, watch } from 'vue'
import { post } from '@/api/client'
import type { Booking, Money, Schemas, Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { orderIdOf } from '@/features/itinerary/bookingTickets'
import ChangeBalance from '@/features/itinerary/ChangeBalance.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { useOrderActions } from '@/features/order/useOrderActions'
import { money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useProductStore } from './productStore'
import { productText as pt } from './productText'
import { extrasOn } from './rideExtras'
import TicketExtrasFields from './TicketExtrasFields.vue'

type Change = Schemas['ExtrasChange']

const { ticket } = defineProps<{ booking: Booking; ticket: Ticket }>()
const emit = defineEmits<{ close: [] }>()

const orderOf = ({ tickets }: Change): string => orderIdOf(tickets[0]!)
const chosen = shallowRef<Change[]>([])
// If one order fails, only it and those after it are tried again.
const doneOrders = ref<string[]>([])
const changes = computed(() => chosen.value.filter((change) => !doneOrders.value.includes(orderOf(change))))

const { data: quoted, problem: noQuote, pending: quoting, load } = useLoad((signal) =>
  Promise.all(changes.value.map(async (body) => ({ body, quote: await post('/orders/{id}/extras-quotes', { path: { id: orderOf(body) }, body, signal }) }))),
)
const cost = computed(() => {
  const quotes = quoted.value?.map(({ quote }) => quote) ?? []
  const sum = (part: 'fee' | 'to_pay' | 'to_return'): Money => ({ ...quotes[0]![part], amount: quotes.reduce((total, quote) => total + quote[part].amount, 0) })
  return quotes.length && !noQuote.value ? { fee: sum('fee'), to_pay: sum('to_pay'), to_return: sum('to_return') } : undefined
})
const products = useProductStore()
void products.load()
const addsSeats = computed(() =>
  changes.value.flatMap(({ tickets }) => tickets).flatMap(({ extras }) => extras)
    .some(({ code }) => products.find(code)?.has_seats && !ticket.extras?.some((had) => had.code === code)),
)
const { run: submit, pending, problem } = useOrderActions(() => orderOf(changes.value[0]!)).changeExtras

watch(() => JSON.stringify(chosen.value), () => {
  problem.value = undefined
  void load()
})

async function confirm(): Promise<void> {
  for (const { body, quote } of quoted.value ?? []) {
    if (!(await submit({ ...body, quote: quote.quote }))) {
      if (doneOrders.value.length || problem.value?.code.startsWith('quote_')) void load()
      return
    }
    doneOrders.value.push(orderOf(body))
  }
  emit('close')
}
</script>

<template>
  <UiDialog :heading="pt('extras.for', { name: ticket.passenger.name })" @close="$emit('close')">
    <div class="space-y-3">
      <p class="text-muted">{{ serviceTitle(ticket) }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}</p>
      <div :inert="pending || doneOrders.length > 0">
        <TicketExtrasFields :booking="booking" :ticket="ticket" :extras-on="(each, signal) => extrasOn(each, each.class, signal)" @chosen="chosen = $event" />
      </div>
      <div v-if="cost" class="space-y-1 border-t border-line pt-3" :class="{ 'opacity-50': quoting }" :aria-busy="quoting" aria-live="polite">
        <p v-if="cost.fee.amount" class="text-muted">{{ pt('extras.fee', { amount: money(cost.fee) }) }}</p>
        <ChangeBalance :quote="cost" class="text-lg" />
        <p class="text-sm text-muted">{{ pt('extras.reissued') }}</p>
        <p v-if="addsSeats" class="font-medium">{{ pt('extras.ownSeats') }}</p>
      </div>
      <p v-if="doneOrders.length && (noQuote ?? problem)" role="status" class="font-medium text-warn">{{ pt('extras.partlyDone') }}</p>
      <UiProblem :problem="noQuote ?? problem" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton variant="primary" :disabled="!cost || quoting" :pending="pending" @click="confirm">
          {{ cost?.to_pay.amount ? $t('change.confirmPay') : pt('extras.confirm') }}
        </UiButton>
      </div>
    </div>
  </UiDialog>
</template>
