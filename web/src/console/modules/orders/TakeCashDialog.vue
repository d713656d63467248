<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Order } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import FormDialog from '../../ui/FormDialog.vue'
import { counterApi } from '../counter/api'
import TenderChoice from '../counter/TenderChoice.vue'
import { amountsText, cashTender, useTenders } from '../counter/tenders'

const { order } = defineProps<{ order: Order }>()
const emit = defineEmits<{ done: [paid: Order]; close: [] }>()

const access = useAccessStore()
const cash = useResource(async (signal) => (order.replaces && access.may('getOrderCash') ? counterApi.cash(order.booking_id, signal) : undefined))
const dueBack = computed(() => cash.data && amountsText(cash.data.due, cash.data.tenders_due))
const { tenders, request } = useTenders()
const code = ref(cashTender.code)
const { run, pending, problem } = useAsyncAction(async () => emit('done', await counterApi.pay(order.order_id, [{ code: code.value, amount: (order.due ?? order.total).amount }])))
</script>

<template>
  <FormDialog :heading="$t('c.orders.cash.action')" :action="$t('c.orders.cash.taken')" :pending="pending" :problem="problem" @submit="run" @close="emit('close')">
    <p>{{ $t('c.orders.cash.text', { amount: money(order.due ?? order.total) }) }}</p>
    <TenderChoice v-if="tenders.length > 1" v-model="code" :tenders="tenders" />
    <UiProblem :problem="request.problem" :retry="request.reload" />
    <UiProblem :problem="cash.problem" :retry="cash.reload" />
    <UiNotice v-if="dueBack" tone="warn">{{ $t('c.counter.alsoDue', { amount: dueBack }) }}</UiNotice>
  </FormDialog>
</template>
