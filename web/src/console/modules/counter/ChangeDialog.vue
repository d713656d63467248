<script setup lang="ts">
// Changes tickets of any order, and takes or pays out the difference in cash. Render it with v-if. `done`
// gives the new order.
import { computed, nextTick, onMounted, ref, shallowRef, useTemplateRef, watch, type ComponentPublicInstance } from 'vue'
import { until } from '@vueuse/core'
import type { NewChange, Order } from '@/api/types'
import { asPlace } from '@/features/station/wholeCity'
import { isUnused } from '@/features/ticket/isUnused'
import TicketChoice from '@/features/ticket/TicketChoice.vue'
import { dayOf } from '@/i18n/format'
import { useAdmissionStore } from '@/stores/admission'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import AfterSaleResult from './AfterSaleResult.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { legOf, type Offer } from './offer'
import QuoteSummary from './QuoteSummary.vue'
import RequestProblem from './RequestProblem.vue'
import TenderForm from './TenderForm.vue'
import TicketLines from './TicketLines.vue'
import TripPicker from './TripPicker.vue'
import { useAfterSale } from './useAfterSale'
import { ignoreHeldEnter } from './useShortcuts'

const props = defineProps<{ order: Order }>()
const emit = defineEmits<{ close: []; done: [order: Order] }>()

useAdmissionStore()
const id = props.order.order_id
const tickets = props.order.tickets.filter(isUnused)
const [first] = tickets
// A change takes tickets of one leg.
const chosen = ref(tickets.filter(({ leg }) => leg === first?.leg).map(({ ticket_id }) => ticket_id))
const start = first && { from: asPlace({ ...first.from, kind: 'station' }), to: asPlace({ ...first.to, kind: 'station' }), date: dayOf(first.departs_at ?? ''), class: first.class }
const offer = shallowRef<Offer>()

const { confirm, finish, retry, quote, quoted, shift, result, pending, problem, isUncertain, isResumed } = useAfterSale<NewChange>({
  name: `change.${id}`,
  body: () => (offer.value && chosen.value.length ? { ticket_ids: chosen.value, ...legOf(offer.value) } : undefined),
  quote: (body, signal) => counterApi.quoteChange(id, body, signal),
  async send(body, key, payOut) {
    const made = await counterApi.change(id, body, key, payOut)
    // A repeated request reports the new order as it was then, and it may have been paid since.
    return made.order.status === 'RESERVED' ? { ...made, order: await counterApi.order(made.order.order_id) } : made
  },
})
const lacksShift = computed(() => Boolean(quote.value?.to_pay.amount) && !shift.pending && !shift.data)

const tendered = ref<number>()
const due = shallowRef<Order['due']>()
const change = computed(() => (due.value && tendered.value !== undefined ? { ...due.value, amount: tendered.value - due.value.amount } : undefined))
watch(result, (now) => (due.value ??= now?.order.due))

const picker = useTemplateRef('picker')
const submit = useTemplateRef<ComponentPublicInstance>('submit')
onMounted(() => picker.value?.focusDate())

async function focusSubmit() {
  await until(() => quoted.pending).toBe(false)
  await nextTick()
  submit.value?.$el.focus()
}

function settled(order: Order) {
  if (result.value) result.value = { ...result.value, order }
  if (order.status === 'CANCELLED') close()
}

function discard() {
  finish()
  emit('close')
}

function close() {
  if (!result.value) return void (pending.value || emit('close'))
  finish()
  if (['TICKETED', 'RESERVED'].includes(result.value.order.status)) emit('done', result.value.order)
  emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('c.counter.changeOf', { reference: order.reference })" :wide="!result" @close="close">
    <div v-if="result" class="space-y-5">
      <TicketLines :tickets="result.order.tickets" />
      <TenderForm v-if="result.order.status === 'RESERVED'" :order="result.order" @tender="tendered = $event" @changed="settled" />
      <AfterSaleResult
        v-else-if="result.order.status === 'TICKETED'"
        :text="$t('c.counter.changed', { reference: result.order.reference })"
        :result="result"
        :is-resumed="isResumed"
        :tendered="tendered"
        :change="change"
        @done="close"
      />
      <UiNotice v-else tone="warn">{{ $t('c.counter.notSold', { status: $t(`order.status.${result.order.status}`) }) }}</UiNotice>
    </div>
    <form v-else class="space-y-3" novalidate @submit.prevent="confirm" @keydown="ignoreHeldEnter">
      <div class="space-y-3" :inert="isUncertain">
        <TicketChoice v-model="chosen" :tickets="tickets" />
        <TripPicker v-if="tickets.length" ref="picker" v-model="offer" :start="start" @next="focusSubmit" />
        <p v-else class="text-muted">{{ $t('c.counter.noUnused') }}</p>
      </div>
      <UiProblem :problem="quoted.problem" :retry="quoted.reload" />
      <UiNotice v-if="lacksShift" tone="warn">{{ $t('c.counter.needsShift') }}</UiNotice>
      <RequestProblem :problem="problem" :is-uncertain="isUncertain" @retry="retry" @discard="discard" />
      <div class="flex flex-wrap items-end justify-end gap-2">
        <QuoteSummary v-if="quote" :quote="quote" class="me-auto w-full sm:w-80" />
        <UiButton @click="close">{{ $t('c.ui.cancel') }}</UiButton>
        <UiButton ref="submit" type="submit" variant="primary" :disabled="!quote || lacksShift" :aria-busy="pending || quoted.pending">
          {{ $t('c.counter.confirmChange') }} <KeyHint name="Enter" />
        </UiButton>
      </div>
    </form>
  </UiDialog>
</template>
