<script setup lang="ts">
// Finds the booking to refund, change or print. A single match opens at once.
import { nextTick, ref, shallowRef, useTemplateRef } from 'vue'
import { useRouter } from 'vue-router'
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiNotice from '@/ui/UiNotice.vue'
import EmptyState from '../../ui/EmptyState.vue'
import FormDialog from '../../ui/FormDialog.vue'
import FormField from '../../ui/FormField.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { counterApi } from './api'
import { cardSummary } from './productLines'

const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const text = ref('')
const found = shallowRef<Awaited<ReturnType<typeof counterApi.search>>>()
const list = useTemplateRef('list')
const pathOf = (order: Order) => `/counter/orders/${order.booking_id}`

const { run: search, pending, problem } = useAsyncAction(async () => {
  if (!text.value.trim()) return
  found.value = await counterApi.search(text.value)
  const [first, second] = found.value.orders
  if (first && !second) {
    emit('close')
    return void (await router.push(pathOf(first)))
  }
  await nextTick()
  list.value?.querySelector('a')?.focus()
})

function move(step: number) {
  const links = [...(list.value?.querySelectorAll('a') ?? [])]
  links[links.findIndex((link) => link === document.activeElement) + step]?.focus()
}
</script>

<template>
  <FormDialog :heading="$t('c.counter.find')" :action="$t('c.ui.search')" :pending="pending" :problem="problem" wide @submit="search" @close="$emit('close')">
    <FormField v-model="text" :label="$t('c.counter.findLabel')" autocomplete="off" autofocus />
    <UiNotice v-if="found && !found.up_to_date" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
    <EmptyState v-if="found && !found.orders.length" :heading="$t('c.counter.findNone')" />
    <ul v-else-if="found" ref="list" class="max-h-80 divide-y divide-line overflow-y-auto rounded-lg border border-line" @keydown.down.prevent="move(1)" @keydown.up.prevent="move(-1)">
      <li v-for="order in found.orders" :key="order.order_id">
        <RouterLink :to="pathOf(order)" class="flex flex-wrap items-center gap-x-4 px-3 py-2 -outline-offset-3 hover:bg-paper focus:bg-rail-soft" @click="$emit('close')">
          <span class="font-mono font-medium">{{ order.booking_reference }}</span>
          <span v-for="ticket in order.tickets.slice(0, 1)" :key="ticket.ticket_id" class="min-w-0 flex-1 basis-60">
            {{ ticket.passenger.name }} · {{ serviceTitle(ticket) }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }}
            <template v-if="ticket.departs_at"> · {{ dayText(dayOf(ticket.departs_at)) }} {{ clockTime(ticket.departs_at) }}</template>
          </span>
          <span v-if="order.card" class="min-w-0 flex-1 basis-60">{{ cardSummary(order.card) }}</span>
          <StatusTag :tone="order.status === 'TICKETED' ? 'good' : 'neutral'">{{ $t(`order.status.${order.status}`) }}</StatusTag>
        </RouterLink>
      </li>
    </ul>
    <p v-if="found?.truncated" class="text-sm text-muted">{{ $t('c.counter.findMore') }}</p>
  </FormDialog>
</template>
