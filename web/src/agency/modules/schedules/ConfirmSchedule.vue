<script setup lang="ts">
// The confirmation of a schedule that writes, which later runs without one.
import { dropSecondClick } from '@/agency/modules/entry/doubleClick'
import OrderSummary from '@/agency/modules/entry/OrderSummary.vue'
import { useAsyncAction } from '@/composables/useAsyncAction'
import FormDialog from '@/console/ui/FormDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { saveSchedule, type ScheduleInput } from './api'
import { timesText } from './timing'

const { input, id } = defineProps<{ input: ScheduleInput; id?: string }>()
const emit = defineEmits<{ saved: []; close: [] }>()

const { run, pending, problem } = useAsyncAction(async () => {
  await saveSchedule(input, id)
  emit('saved')
})
</script>

<template>
  <FormDialog
    :heading="$t('a.schedules.confirmHeading')"
    :action="$t('a.schedules.confirm')"
    :pending="pending"
    :problem="problem"
    class="sm:w-[38rem]!"
    @click.capture="dropSecondClick"
    @submit="run"
    @close="emit('close')"
  >
    <UiNotice tone="warn">{{ $t('a.schedules.confirmText', { name: input.name, when: `${timesText(input.times, input.zone)} (${input.zone})` }) }}</UiNotice>
    <OrderSummary :order="input.task" />
  </FormDialog>
</template>
