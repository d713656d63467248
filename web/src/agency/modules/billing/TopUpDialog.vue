<script setup lang="ts">
// Starts an online top-up. Where the provider has a page of its own, the user leaves for it.
import { useI18n } from 'vue-i18n'
import type { PaymentMethod } from '@/api/types'
import { useIdempotencyKey } from '@/composables/useIdempotencyKey'
import { useForm } from '@/console/composables/useForm'
import FormDialog from '@/console/ui/FormDialog.vue'
import FormField from '@/console/ui/FormField.vue'
import PaymentMethods from '@/features/payment/PaymentMethods.vue'
import { device, needsOtherBrowser } from '@/features/payment/useProviderPayment'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { inLedgerCurrency, ledger, ledgerAmount } from '../../shared/ledgerMoney'
import { typedAmount } from './amounts'
import { createTopUp, type TopUp, type TopUpOptions } from './api'

const { options } = defineProps<{ options: TopUpOptions }>()
const emit = defineEmits<{ close: []; begun: [topUp: TopUp] }>()

const suggestions = [10, 50, 100, 500].map((times) => times * Number(options.minimum))

const { t } = useI18n()
const key = useIdempotencyKey()
const bounds = (): string => t('a.billing.topUp.bounds', { minimum: ledgerAmount(options.minimum), maximum: ledgerAmount(options.maximum), step: ledgerAmount(10 ** -ledger.exponent) })
const isInBounds = (amount: number): boolean => amount >= Number(options.minimum) && amount <= Number(options.maximum)

const form = useForm({ amount: '', payWith: options.methods[0] as PaymentMethod }, {
  validate: ({ amount }) => ({ amount: !isInBounds(Number(typedAmount(amount, ledger.exponent))) && bounds() }),
  async submit({ amount, payWith }) {
    const wanted = { amount: typedAmount(amount, ledger.exponent) ?? '', method: payWith as TopUp['method'], device: device() } as const
    const begun = await createTopUp(wanted, key.keyFor(wanted))
    key.done()
    if (begun.way?.kind === 'page') location.assign(begun.way.text)
    else emit('begun', begun)
  },
})
</script>

<template>
  <FormDialog
    :heading="t('a.billing.topUp.action')" :action="t('a.billing.topUp.pay')" :pending="form.pending" :problem="form.problem"
    :disabled="needsOtherBrowser(form.values.payWith)" @submit="form.submit" @close="emit('close')"
  >
    <FormField v-model="form.values.amount" :label="t('a.billing.amountIn', inLedgerCurrency())" :hint="bounds()" :error="form.errors.amount" inputmode="decimal" autocomplete="off" />
    <div class="grid grid-cols-2 gap-2 sm:grid-cols-4">
      <UiButton v-for="each in suggestions" :key="each" class="px-0!" @click="form.values.amount = String(each)">{{ money({ amount: each, currency: options.currency ?? 'CNY', exponent: 0 }) }}</UiButton>
    </div>
    <PaymentMethods v-model="form.values.payWith" :methods="options.methods" />
    <UiNotice v-if="needsOtherBrowser(form.values.payWith)" tone="warn">{{ t('a.billing.topUp.otherBrowser') }}</UiNotice>
  </FormDialog>
</template>
