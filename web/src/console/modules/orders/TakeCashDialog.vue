<script setup lang="ts">
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { money } from '@/i18n/format'
import FormDialog from '../../ui/FormDialog.vue'
import { ordersApi } from './api'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ done: [paid: Order]; close: [] }>()

const key = useIdempotencyKey()
const { run, pending, problem } = useAsyncAction(async () => emit('done', await ordersApi.takeCash(order.order_id, key.keyFor(order.order_id))))
</script>

<template>
  <FormDialog :heading="$t('c.orders.cash.action')" :action="$t('c.orders.cash.taken')" :pending="pending" :problem="problem" @submit="run" @close="emit('close')">
    <p>{{ $t('c.orders.cash.text', { amount: money(order.due ?? order.total) }) }}</p>
  </FormDialog>
</template>
