<script setup lang="ts">
// What the price tester found in one catalog: the price, its calculation, and the cost of a refund and a change.
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import { nameOf } from '../context'
import { decimalText } from '../form/numberText'
import type { PriceStep, PriceTestResult } from '../types'

const { result, comparedWith } = defineProps<{ heading: string; result: PriceTestResult; comparedWith?: PriceTestResult }>()

const { t, te } = useI18n()
const format = useFormat()
const amount = (value = 0) => money({ amount: value, currency: result.currency, exponent: result.exponent })
const refusalText = (code: string) => (te(`c.pricing.tester.refusal.${code}`) ? t(`c.pricing.tester.refusal.${code}`) : code)

function difference() {
  const [now, before] = [result.ticket?.price, comparedWith?.ticket?.price]
  if (now === undefined || before === undefined || now === before || comparedWith?.currency !== result.currency) return undefined
  return `${now > before ? '+' : '−'}${amount(Math.abs(now - before))}`
}

function stepText(step: PriceStep) {
  const isByParts = step.step === 'passenger_rule' && step.percent === undefined
  const text = t(`c.pricing.tester.step.${isByParts ? 'passenger_parts' : step.surcharge ? 'product_plus' : step.step}`, {
    name: nameOf({ name_zh: step.name, name_en: step.name_en, key: '' }),
    surcharge: amount(step.surcharge),
    km: format.number((result.ticket?.distance_m ?? 0) / 1000),
    rate: `${decimalText(step.minor_per_1000_km ?? 0, result.exponent + 3)} ${result.currency}`,
    minimum: amount(step.minimum),
    rounding: amount(step.rounding_step),
    from: step.km_from ?? step.from_area ?? t('c.pricing.any'),
    to: step.km_to ?? step.to_area ?? t('c.pricing.any'),
    percent: step.percent,
    base: t(`c.pricing.option.amount.${step.base ?? 'public'}`),
    factors: step.multipliers?.map(({ group, name, permille }) => `${name ?? group} × ${permille / 10}%`).join(', '),
  })
  return step.kind ? t('c.pricing.tester.forKind', { text, kind: step.kind }) : text
}
</script>

<template>
  <PageSection :heading="heading">
    <UiNotice v-if="!result.ticket" tone="warn">{{ refusalText(result.refusal ?? '') }}</UiNotice>
    <div v-else class="space-y-4">
      <p class="flex flex-wrap items-center gap-2">
        <strong class="text-3xl font-semibold">{{ amount(result.ticket.price) }}</strong>
        <StatusTag v-if="difference()" tone="warn">{{ difference() }}</StatusTag>
        <StatusTag v-if="result.ticket.assumed">{{ $t('c.pricing.tester.estimate') }}</StatusTag>
        <StatusTag v-if="!result.ticket.runs" tone="danger">{{ $t('c.pricing.tester.notRunning') }}</StatusTag>
      </p>
      <ol class="divide-y divide-line border-y border-line">
        <li v-for="step in result.ticket.steps" :key="step.step" class="flex justify-between gap-4 py-1.5">
          <span class="wrap-anywhere">{{ stepText(step) }}</span>
          <span class="whitespace-nowrap">{{ amount(step.amount) }}</span>
        </li>
      </ol>
      <p class="text-sm text-muted">{{ $t('c.pricing.tester.underRules', { name: result.ticket.rule_set.name, at: format.dateTime(result.ticket.at), departs: format.dateTime(result.ticket.departs_at) }) }}</p>
      <dl class="grid grid-cols-[auto_minmax(0,1fr)] gap-x-6 gap-y-1.5">
        <dt class="text-muted">{{ $t('c.pricing.rules.refund') }}</dt>
        <dd v-if="result.ticket.refund.refusal">{{ refusalText(result.ticket.refund.refusal) }}</dd>
        <dd v-else>{{ $t('c.pricing.tester.refund', { fee: amount(result.ticket.refund.fee), returned: amount(result.ticket.refund.returned) }) }}</dd>
        <dt class="text-muted">{{ $t('c.pricing.rules.change') }}</dt>
        <dd v-if="result.ticket.change.refusal">{{ refusalText(result.ticket.change.refusal) }}</dd>
        <dd v-else>
          {{
            $t((result.ticket.change.to_pay ?? 0) < 0 ? 'c.pricing.tester.changeBack' : 'c.pricing.tester.change', {
              price: amount(result.ticket.change.price),
              fee: amount(result.ticket.change.fee),
              total: amount(Math.abs(result.ticket.change.to_pay ?? 0)),
            })
          }}
        </dd>
      </dl>
    </div>
  </PageSection>
</template>
