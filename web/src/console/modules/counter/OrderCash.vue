<script setup lang="ts">
// The counter payments of a booking, and the payout of what is still due back. Shows nothing if there is none.
// Unless `onlyDue`, it also offers a void, giving back a fee and correcting a tender, which emit `corrected`.
import { computed, ref, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking, Money } from '@/api/types'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { clockTime, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import PageSection from '../../ui/PageSection.vue'
import ResellerHandOvers from '../resellers/ResellerHandOvers.vue'
import IssueVoucher from '../vouchers/IssueVoucher.vue'
import { counterApi, type CounterResult } from './api'
import FeeReturnDialog from './FeeReturnDialog.vue'
import TenderCorrectionDialog from './TenderCorrectionDialog.vue'
import { amountsText, recordedPayments, tenderName } from './tenders'
import { useOwnShift } from './useOwnShift'
import VoidDialog from './VoidDialog.vue'

const props = defineProps<{ booking: Booking; onlyDue?: boolean }>()
const emit = defineEmits<{ paidOut: [result: CounterResult]; corrected: [] }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const shift = useOwnShift()
const key = useIdempotencyKey()
const paidOut = ref<string>()
const cash = useResource(async (signal) => (access.may('getOrderCash') ? counterApi.cash(props.booking.booking_id, signal) : undefined), { watch: () => props.booking })
const due = computed(() => cash.data && amountsText(cash.data.due, cash.data.tenders_due))
const fees = computed(() => (!props.onlyDue && access.may('returnFee') && cash.data?.returnable_fees) || [])
const voidableUntil = computed(() => !props.onlyDue && cash.data?.voidable_until)
// Once a booking has left the engine, its fees can also go back as goodwill.
const voucherFees = computed(() => !props.onlyDue && access.may('issueVoucher') && cash.data?.fees_for_voucher)
const correctable = computed(() => recordedPayments((!props.onlyDue && access.may('correctTender') && cash.data?.movements) || []))
const reseller = computed(() => (props.onlyDue ? undefined : cash.data?.reseller))
const isCorrecting = ref(false)
const issuesVoucher = ref(false)
const isVoiding = ref(false)
const feeToReturn = shallowRef<{ order_id: string; amount: Money }>()

const payOut = () =>
  confirmAction({
    heading: t('c.counter.payOutAmount', { amount: due.value }),
    text: t(access.isReseller ? 'c.resellers.payOutText' : 'c.counter.payOutText'),
    action: t('c.counter.payOut'),
    async run() {
      const result = await counterApi.payOut(props.booking.booking_id, key.keyFor(props.booking.booking_id))
      paidOut.value = amountsText(result.cash_paid_out, result.tenders_paid_out)
      key.done()
      await cash.reload()
      emit('paidOut', result)
    },
  })

function closeVoucher(): void {
  issuesVoucher.value = false
  void cash.reload()
}

defineExpose({ hasReceipt: computed(() => Boolean(cash.data?.movements.length || cash.data?.reseller || props.booking.money.on_account)), reseller })
</script>

<template>
  <PageSection v-if="cash.problem || (onlyDue ? paidOut !== undefined : cash.data?.movements.length) || due || fees.length || voucherFees || voidableUntil || reseller" :heading="$t('c.counter.cash')">
    <UiProblem :problem="cash.problem" :retry="cash.reload" />
    <div v-if="cash.data" class="space-y-3">
      <ResellerHandOvers v-if="reseller" :reseller="reseller" />
      <ul v-if="!onlyDue" class="space-y-1">
        <li v-for="movement in cash.data.movements" :key="movement.movement_id" class="flex justify-between gap-4">
          <span>{{ $t(`c.counter.kinds.${movement.kind}`) }} · {{ tenderName(movement.tender) }} <span class="block text-sm text-muted">{{ format.dateTime(movement.at) }}</span></span>
          <span v-if="movement.amount" class="font-medium">{{ money(movement.amount) }}</span>
        </li>
      </ul>
      <UiButton v-if="correctable.length" @click="isCorrecting = true">{{ $t('c.counter.tenderCorrection.action') }}</UiButton>
      <UiNotice v-if="!cash.data.up_to_date" tone="warn">{{ $t('c.ui.notUpToDate') }}</UiNotice>
      <UiNotice v-if="paidOut !== undefined" :tone="paidOut ? 'good' : 'warn'">
        {{ paidOut ? $t('c.counter.handOverAmount', { amount: paidOut }) : $t('c.counter.paidElsewhere') }}
      </UiNotice>
      <template v-if="due">
        <UiNotice tone="warn">{{ $t(access.isReseller ? 'c.resellers.youOwe' : 'c.counter.stillDue', { amount: due }) }}</UiNotice>
        <UiButton v-if="access.may('payOutCash') && (access.isReseller || (shift.data && !shift.data.automatic))" variant="primary" @click="payOut">{{ $t('c.counter.payOut') }}</UiButton>
        <RouterLink v-else-if="access.may('payOutCash') && !shift.pending" to="/counter" class="link block">{{ $t('c.counter.needsShift') }}</RouterLink>
      </template>
      <p v-for="fee in fees" :key="fee.order_id" class="flex flex-wrap items-center justify-between gap-2">
        {{ $t('c.counter.goodwill.kept', { amount: money(fee.amount) }) }}
        <UiButton @click="feeToReturn = fee">{{ $t('c.counter.goodwill.action') }}</UiButton>
      </p>
      <p v-if="voucherFees" class="flex flex-wrap items-center justify-between gap-2">
        <span>{{ fees.length ? '' : $t('c.counter.goodwill.kept', { amount: money(voucherFees) }) }}</span>
        <UiButton @click="issuesVoucher = true">{{ $t('c.counter.goodwill.asVoucher') }}</UiButton>
      </p>
      <p v-if="voidableUntil" class="flex flex-wrap items-center justify-between gap-2">
        {{ $t('c.counter.void.until', { time: clockTime(voidableUntil) }) }}
        <UiButton @click="isVoiding = true">{{ $t('c.counter.void.action') }}</UiButton>
      </p>
    </div>
    <FeeReturnDialog v-if="feeToReturn" :order-id="feeToReturn.order_id" :kept="feeToReturn.amount" @returned="emit('corrected')" @close="feeToReturn = undefined" />
    <UiDialog v-if="issuesVoucher && voucherFees" :heading="$t('c.counter.goodwill.asVoucher')" @close="closeVoucher">
      <p class="mb-3 text-muted">{{ $t('c.counter.goodwill.voucherText') }}</p>
      <IssueVoucher :fees-of="booking.booking_id" :start="{ amount: voucherFees.amount, reason: $t('c.counter.goodwill.voucherReason', { reference: booking.reference }) }" />
    </UiDialog>
    <TenderCorrectionDialog v-if="isCorrecting && correctable.length" :payments="correctable" @recorded="emit('corrected')" @close="isCorrecting = false" />
    <VoidDialog v-if="isVoiding" :order="booking.orders[0]!" @voided="emit('corrected')" @close="isVoiding = false" />
  </PageSection>
</template>
