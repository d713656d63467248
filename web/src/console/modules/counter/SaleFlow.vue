<script setup lang="ts">
// One sale after another. The order of the present one is kept in the tab until the next begins.
import { computed, ref, useTemplateRef, watch } from 'vue'
import { useSessionStorage } from '@vueuse/core'
import type { Money, Order, Schemas } from '@/api/types'
import HeldSeatNotice from '@/features/seat/HeldSeatNotice.vue'
import { money } from '@/i18n/format'
import { useSessionStore } from '@/stores/session'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import PageSection from '../../ui/PageSection.vue'
import { counterApi } from './api'
import CardDetails from './CardDetails.vue'
import CardSaleForm from './CardSaleForm.vue'
import DroppedKeysDialog from './DroppedKeysDialog.vue'
import { cardsOf } from './offer'
import SaleForm from './SaleForm.vue'
import SaleResult from './SaleResult.vue'
import { findRequest } from './storedRequests'
import TenderForm from './TenderForm.vue'
import TicketLines from './TicketLines.vue'
import { useRequestWait } from './typeAhead'

const { catalog } = defineProps<{ catalog?: Schemas['Products'] }>()
// The page stays open all day, during which products and their prices can change.
const emit = defineEmits<{ reloadCatalog: []; settled: [] }>()

const sale = useSessionStorage<{ orderId?: string; tendered?: number; change?: Money; chargedTo?: string; isSettled?: boolean }>(`chepiao.counter.order.${useSessionStore().username}`, {}, { flush: 'sync' })
// A repeated hold reports the order as it was then, so the order is always read.
const order = useResource(async (signal) => (sale.value.orderId ? counterApi.order(sale.value.orderId, signal) : undefined))
const form = useTemplateRef<{ isBusy: boolean }>('form')
const kind = ref<'tickets' | 'card'>(findRequest('card') ? 'card' : 'tickets')
const cards = computed(() => cardsOf(catalog))
const round = ref(0)
const justPaid = ref(false)

// Stored, so that after a reload the keys work before the order has been read again.
watch(() => order.data, (now) => now && (sale.value.isSettled = now.status !== 'RESERVED'), { flush: 'sync' })

useRequestWait(() => order.pending && !order.data && sale.value.orderId !== undefined && !sale.value.isSettled, () => order.data !== undefined)

function held(now: Order) {
  sale.value = { orderId: now.order_id }
  order.data = now
  void order.reload()
}

function changed(now: Order) {
  if (now.status === 'CANCELLED') return reset()
  justPaid.value = now.status === 'TICKETED'
  emit('settled')
  order.data = now
  void order.reload() // also aborts a read that still shows the hold
}

function reset(next: typeof kind.value = 'tickets') {
  kind.value = next
  sale.value = {}
  justPaid.value = false
  order.data = undefined
  void order.reload()
  ++round.value
  emit('reloadCatalog')
  emit('settled') // the sale may have been voided
}

// Seats that are held, or may be, have to be paid for or released first.
const isUnfinished = () => (sale.value.orderId ? !sale.value.isSettled && order.problem?.status !== 404 : form.value?.isBusy === true)

defineExpose({ reset, isUnfinished })
</script>

<template>
  <template v-if="!sale.orderId">
    <CardSaleForm v-if="kind === 'card'" ref="form" :key="round" :cards="cards" @held="held" @refused="emit('reloadCatalog')" />
    <SaleForm v-else ref="form" :key="round" :catalog="catalog" @held="held" />
  </template>
  <AsyncContent v-else v-slot="{ data }" :of="order">
    <div v-if="data" class="grid items-start gap-4 lg:grid-cols-[minmax(0,1fr)_24rem]">
      <PageSection :heading="$t(data.card ? `c.counter.card.kinds.${data.card.kind}` : 'c.counter.tickets')">
        <template #actions>
          <RouterLink :to="`/counter/orders/${data.order_id}`" class="link font-mono text-lg" data-reference>{{ data.reference }}</RouterLink>
        </template>
        <CardDetails v-if="data.card" :card="data.card" :price="data.total" />
        <TicketLines v-else :tickets="data.tickets" />
        <p v-if="data.discount" class="mt-4 text-muted">{{ $t('c.counter.promoTaken', { code: data.promo_code, amount: money(data.discount) }) }}</p>
      </PageSection>
      <PageSection :heading="$t('c.counter.payment')">
        <HeldSeatNotice v-for="ticket in data.tickets" :key="ticket.ticket_id" :ticket="ticket" text-key="c.counter.seatAway" class="mb-4" />
        <TenderForm v-if="data.status === 'RESERVED'" :order="data" @tender="(tendered, change, chargedTo) => Object.assign(sale, { tendered, change, chargedTo })" @changed="changed" />
        <SaleResult v-else :order="data" :tendered="sale.tendered" :change="sale.change" :charged-to="sale.chargedTo" :just-paid="justPaid" @next="reset()" />
      </PageSection>
    </div>
  </AsyncContent>
  <DroppedKeysDialog />
</template>
