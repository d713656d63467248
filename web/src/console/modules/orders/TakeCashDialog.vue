<script setup lang="ts">
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import FormDialog from '../../ui/FormDialog.vue'
import { counterApi } from '../counter/api'
import { ordersApi } from './api'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ done: [paid: Order]; close: [] }>()

const access = useAccessStore()
const cash = useResource(async (signal) => (order.replaces && access.may('getOrderCash') ? counterApi.cash(order.booking_id, signal) : undefined))
const key = useIdempotencyKey()
const { run, pending, problem } = useAsyncAction(async () => emit('done', await ordersApi.takeCash(order.order_id, key.keyFor(order.order_id))))
</script>

<template>
  <FormDialog :heading="$t('c.orders.cash.action')" :action="$t('c.orders.cash.taken')" :pending="pending" :problem="problem" @submit="run" @close="emit('close')">
    <p>{{ $t('c.orders.cash.text', { amount: money(order.due ?? order.total) }) }}</p>
    <UiProblem :problem="cash.problem" :retry="cash.reload" />
    <UiNotice v-if="cash.data?.due.amount" tone="warn">{{ $t('c.counter.alsoDue', { amount: money(cash.data.due) }) }}</UiNotice>
  </FormDialog>
</template>
