<script setup lang="ts">
// The cash of a booking, and the payout of what is still due back. Shows nothing if there is none.
// `changed` gives what is due afterwards.
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking, Money } from '@/api/types'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import PageSection from '../../ui/PageSection.vue'
import { counterApi } from './api'
import { useOwnShift } from './useOwnShift'

const props = defineProps<{ booking: Booking; onlyDue?: boolean }>()
const emit = defineEmits<{ changed: [due: Money] }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const shift = useOwnShift()
const key = useIdempotencyKey()
const paidOut = shallowRef<Money>()
const cash = useResource(async (signal) => (access.may('getOrderCash') ? counterApi.cash(props.booking.booking_id, signal) : undefined), { watch: () => props.booking })

const payOut = (due: Money) =>
  confirmAction({
    heading: t('c.counter.payOutAmount', { amount: money(due) }),
    text: t('c.counter.payOutText'),
    action: t('c.counter.payOut'),
    async run() {
      const result = await counterApi.payOut(props.booking.booking_id, key.keyFor(props.booking.booking_id))
      paidOut.value = result.cash_paid_out
      key.done()
      await cash.reload()
      emit('changed', result.cash_due)
    },
  })

defineExpose({ hasReceipt: computed(() => Boolean(cash.data?.movements.length)) })
</script>

<template>
  <PageSection v-if="cash.problem || (onlyDue ? paidOut : cash.data?.movements.length) || cash.data?.due.amount" :heading="$t('c.counter.cash')">
    <UiProblem :problem="cash.problem" :retry="cash.reload" />
    <div v-if="cash.data" class="space-y-3">
      <ul v-if="!onlyDue" class="space-y-1">
        <li v-for="movement in cash.data.movements" :key="movement.movement_id" class="flex justify-between gap-4">
          <span>{{ $t(`c.counter.kinds.${movement.kind}`) }} <span class="ms-2 text-sm text-muted">{{ format.dateTime(movement.at) }}</span></span>
          <span v-if="movement.amount" class="font-medium">{{ money(movement.amount) }}</span>
        </li>
      </ul>
      <UiNotice v-if="!cash.data.up_to_date" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
      <UiNotice v-if="paidOut" :tone="paidOut.amount ? 'good' : 'warn'">
        {{ paidOut.amount ? $t('c.counter.handOverAmount', { amount: money(paidOut) }) : $t('c.counter.paidElsewhere') }}
      </UiNotice>
      <template v-if="cash.data.due.amount">
        <UiNotice tone="warn">{{ $t('c.counter.stillDue', { amount: money(cash.data.due) }) }}</UiNotice>
        <UiButton v-if="access.may('payOutCash') && shift.data && !shift.data.automatic" variant="primary" @click="payOut(cash.data.due)">{{ $t('c.counter.payOut') }}</UiButton>
        <RouterLink v-else-if="access.may('payOutCash') && !shift.pending" to="/counter" class="link block">{{ $t('c.counter.needsShift') }}</RouterLink>
      </template>
    </div>
  </PageSection>
</template>
