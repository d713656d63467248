<script setup lang="ts">
// Adds extras to a ticket or removes them, at a quoted cost.
import { computed, ref, watch } from 'vue'
import { post } from '@/api/client'
import type { Ticket } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import ChangeBalance from '@/features/itinerary/ChangeBalance.vue'
import { useOrderActions } from '@/features/order/useOrderActions'
import { money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { countsOf, extrasBody, extrasForTicket, unitsOf } from './extraChoice'
import ExtrasPicker from './ExtrasPicker.vue'
import { productText as pt } from './productText'
import { extrasOn } from './rideExtras'

const { orderId, ticket } = defineProps<{ orderId: string; ticket: Ticket }>()
const emit = defineEmits<{ close: [] }>()

const owned = countsOf(ticket.extras)
const counts = ref({ ...owned })
const isChanged = computed(() => Object.keys(counts.value).some((code) => unitsOf(counts.value, code) !== unitsOf(owned, code)))
const change = computed(() => ({ tickets: [{ ticket_id: ticket.ticket_id, extras: extrasBody(counts.value) }] }))

const onSale = useLoad((signal) => extrasOn(ticket, ticket.class, signal))
const offers = computed(() => onSale.data.value && extrasForTicket(ticket, onSale.data.value))
void onSale.load()

const { data: quote, problem: noQuote, pending: quoting, load } = useLoad(async (signal) =>
  isChanged.value ? post('/orders/{id}/extras-quotes', { path: { id: orderId }, body: change.value, signal }) : undefined,
)
const { run: submit, pending, problem } = useOrderActions(() => orderId).changeExtras

watch(change, () => {
  problem.value = undefined
  void load()
})

async function confirm(): Promise<void> {
  if (quote.value && (await submit({ ...change.value, quote: quote.value.quote }))) emit('close')
  else if (problem.value?.code.startsWith('quote_')) void load()
}
</script>

<template>
  <UiDialog :heading="pt('extras.for', { name: ticket.passenger.name })" @close="$emit('close')">
    <div class="space-y-3">
      <p class="text-muted">{{ ticket.service }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}</p>
      <UiProblem v-if="onSale.problem.value" :problem="onSale.problem.value" :retry="onSale.load" />
      <UiLoading v-else-if="!offers" :label="$t('common.loading')" :rows="1" />
      <p v-else-if="!offers.length">{{ pt('extras.none') }}</p>
      <ExtrasPicker v-else v-model="counts" :offers="offers" :passenger-type="ticket.passenger.type" :label="pt('extras.heading')" />
      <div v-if="quote && !noQuote" class="space-y-1 border-t border-line pt-3" :class="{ 'opacity-50': quoting }" :aria-busy="quoting" aria-live="polite">
        <p v-if="quote.fee.amount" class="text-muted">{{ pt('extras.fee', { amount: money(quote.fee) }) }}</p>
        <ChangeBalance :quote="quote" class="text-lg" />
        <p class="text-sm text-muted">{{ pt('extras.reissued') }}</p>
      </div>
      <UiProblem :problem="noQuote ?? problem" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton variant="primary" :disabled="!quote || quoting || !!noQuote" :pending="pending" @click="confirm">
          {{ quote?.to_pay.amount ? $t('change.confirmPay') : pt('extras.confirm') }}
        </UiButton>
      </div>
    </div>
  </UiDialog>
</template>
