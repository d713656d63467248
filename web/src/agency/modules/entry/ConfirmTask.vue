<script setup lang="ts">
// The confirmation of a write. It sends the task that it shows, whatever happens to the form meanwhile.
import { computed } from 'vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import FormDialog from '@/console/ui/FormDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Order, Quote } from './api'
import { dropSecondClick } from './doubleClick'
import OrderSummary from './OrderSummary.vue'
import QuoteLine from './QuoteLine.vue'

const { order, send } = defineProps<{ order: Order; quote: Quote; send: (order: Order) => Promise<void> }>()
const emit = defineEmits<{ sent: []; close: [] }>()

const { run, pending, problem } = useAsyncAction(async () => {
  await send(order)
  emit('sent')
})
const mayHaveArrived = computed(() => problem.value && (problem.value.status === 0 || problem.value.status >= 500))
</script>

<template>
  <FormDialog
    :heading="$t('a.entry.confirm.heading', { operation: $t(`a.ui.types.${order.type}`) })"
    :action="$t(mayHaveArrived ? 'a.entry.confirm.again' : 'a.entry.confirm.send')"
    :danger="order.type.startsWith('cancel')"
    :pending="pending"
    :problem="mayHaveArrived ? undefined : problem"
    class="sm:w-[38rem]!"
    @click.capture="dropSecondClick"
    @submit="run"
    @close="emit('close')"
  >
    <OrderSummary :order="order" />
    <QuoteLine :quote="quote" />
    <UiNotice v-if="mayHaveArrived" tone="danger">{{ $t('a.entry.confirm.noAnswer') }}</UiNotice>
  </FormDialog>
</template>
