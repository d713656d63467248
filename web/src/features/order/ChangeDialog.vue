<script setup lang="ts">
import { computed, watch } from 'vue'
import { api } from '@/api/endpoints'
import type { ClassOffer, Journey, Money, NewChange, Order, Quote } from '@/api/types'
import { useClassName } from '@/composables/useClassName'
import { useLoad } from '@/composables/useLoad'
import JourneyTimes from '@/features/journey/JourneyTimes.vue'
import { departsAt } from '@/features/journey/journeyFilter'
import { dayOf, dayText, money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useOrderActions } from './useOrderActions'

const { order, ticketIds, journey, offer } = defineProps<{
  order: Order
  ticketIds: readonly string[]
  journey: Journey
  offer: ClassOffer
}>()
const emit = defineEmits<{ changed: [to: Order]; close: [] }>()

const className = useClassName()
const wanted = computed<NewChange | undefined>(() => {
  const leg = journey.legs[0]
  return (
    leg && {
      ticket_ids: [...ticketIds],
      departure_id: leg.departure_id,
      from: leg.from.code,
      to: leg.to.code,
      class: offer.class,
    }
  )
})
const { data: quote, problem, pending: asking, load } = useLoad(async () => wanted.value && api.changeQuote(order.order_id, wanted.value))
const { change } = useOrderActions(() => order.order_id)
void load()

const sum = (of: Quote, part: (line: Quote['tickets'][number]) => Money | null) => ({
  ...of.fee,
  amount: of.tickets.reduce((total, line) => total + (part(line)?.amount ?? 0), 0),
})

async function confirm() {
  if (!wanted.value || !quote.value) return
  const done = await change.run(wanted.value, quote.value.quote)
  if (done) emit('changed', done)
}

watch(change.problem, (now) => now?.code.startsWith('quote_') && void load())
</script>

<template>
  <UiDialog :heading="$t('change.cost')" @close="$emit('close')">
    <p class="mb-2 font-medium">
      {{ dayText(dayOf(departsAt(journey)), 'long') }} · {{ className(offer) }}
    </p>
    <JourneyTimes :journey="journey" />
    <UiLoading v-if="asking && !quote" :label="$t('common.loading')" class="mt-4" />
    <dl v-if="quote" class="mt-4 space-y-1 border-t border-line pt-4" :class="{ 'opacity-50': asking }">
      <div class="flex justify-between gap-4">
        <dt class="text-muted">{{ $t('change.oldPrice') }}</dt>
        <dd>{{ money(sum(quote, (line) => line.price)) }}</dd>
      </div>
      <div class="flex justify-between gap-4">
        <dt class="text-muted">{{ $t('change.newPrice') }}</dt>
        <dd>{{ money(sum(quote, (line) => line.new_price)) }}</dd>
      </div>
      <div class="flex justify-between gap-4">
        <dt class="text-muted">{{ $t('change.fee') }}</dt>
        <dd>{{ money(sum(quote, (line) => line.fee)) }}</dd>
      </div>
      <div v-if="sum(quote, (line) => line.difference_fee).amount" class="flex justify-between gap-4">
        <dt class="text-muted">{{ $t('change.difference') }}</dt>
        <dd>{{ money(sum(quote, (line) => line.difference_fee)) }}</dd>
      </div>
    </dl>
    <p v-if="quote" class="pt-3 text-lg font-semibold">
      <template v-if="quote.to_pay.amount">{{ $t('change.pay', { amount: money(quote.to_pay) }) }}</template>
      <template v-else-if="quote.to_return.amount">{{ $t('change.return', { amount: money(quote.to_return) }) }}</template>
      <template v-else>{{ $t('change.free') }}</template>
    </p>
    <p class="mt-3 text-sm text-muted">{{ $t('change.seats') }}</p>
    <UiProblem :problem="change.problem.value ?? problem" class="my-4" />
    <div class="mt-4 flex flex-wrap justify-end gap-3">
      <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
      <UiButton
        variant="primary"
        :disabled="!quote || !!problem || asking"
        :pending="change.pending.value"
        @click="confirm"
      >
        {{ $t(quote?.to_pay.amount ? 'change.confirmPay' : 'change.confirm') }}
      </UiButton>
    </div>
  </UiDialog>
</template>
