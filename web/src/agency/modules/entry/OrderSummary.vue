<script setup lang="ts">
// Everything that a task will be sent with, for its confirmation.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { inLedgerCurrency, ledgerAmount } from '@/agency/shared/ledgerMoney'
import DetailList from '@/console/ui/DetailList.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Order } from './api'
import { draftFrom, hasPassengers, hasTrip, type Passenger } from './draft'
import { passengerText, segmentText } from './orderText'
import { useOwnTerminals } from './useOwnTerminals'
import { useRailOffers } from './useRailOffers'

const { order } = defineProps<{ order: Order }>()
const { t } = useI18n()
const terminals = useOwnTerminals()
const offers = useRailOffers()
const draft = computed(() => draftFrom(order, 'rail'))

function terminalName(id: string): string {
  const known = terminals.data?.find(({ terminal_id: each }) => each === id)
  return known ? `${known.office} ${known.pid}` : id
}

const railOptions = ({ railType, extras }: Passenger): string[] => [...(railType ? [offers.nameOf('types', railType)] : []), ...extras.map((code) => offers.nameOf('extras', code))]

const items = computed(() => {
  const { type, kind, mode, segments, passengers, ...rest } = draft.value
  const chosen = rest.terminals.map(terminalName).join(', ') || rest.group
  const isChange = type === 'change_ticket'
  return [
    { label: t('a.ui.operation'), value: `${t(`a.ui.types.${type}`)} · ${t(`a.ui.kinds.${kind}`)}` },
    { label: t('a.entry.form.pnr'), value: rest.pnr },
    ...(hasTrip(type) ? segments : []).map((each, i) => ({ label: isChange ? t('a.entry.form.newRide') : t('a.entry.form.segment', { n: i + 1 }), value: segmentText(each) })),
    { label: t('a.entry.form.oldSegment'), value: rest.segment },
    { label: t('a.entry.form.changing'), value: isChange ? passengers.map(({ name }) => name).join(', ') || t('a.entry.form.everybody') : '' },
    ...(hasPassengers(type) ? passengers : []).map((each, i) => ({
      label: t('a.entry.form.passenger', { n: i + 1 }),
      value: [passengerText(each, kind === 'air' && type === 'book_pnr'), ...(kind === 'rail' ? railOptions(each) : [])].join(' · '),
    })),
    { label: t('a.entry.form.product'), value: rest.product && offers.nameOf('fares', rest.product) },
    { label: t('a.entry.form.promoCode'), value: rest.promoCode },
    { label: t('a.entry.form.surchargeMax'), value: isChange ? ledgerAmount(rest.surchargeMax || 0) : '' },
    { label: t('a.entry.form.contact'), value: rest.contact },
    { label: t('a.entry.form.grantee'), value: rest.grantee },
    { label: t('a.entry.form.maxFare', inLedgerCurrency()), value: rest.maxFare && ledgerAmount(rest.maxFare) },
    { label: t('a.entry.form.extra'), value: rest.extra && JSON.stringify(order.params['extra']) },
    { label: t('a.ui.office'), value: rest.office },
    { label: t('a.ui.terminal'), value: [t(`a.entry.terminals.modes.${mode}`), chosen].filter(Boolean).join(' · ') },
    { label: t('a.entry.form.priority'), value: rest.priority === '3' ? '' : t(`a.entry.priorities.${rest.priority}`) },
  ]
})
</script>

<template>
  <div class="space-y-3">
    <p>{{ t(`a.entry.confirm.effects.${order.type}`) }}</p>
    <UiNotice v-if="draft.refund" tone="warn">{{ t('a.entry.confirm.refund') }}</UiNotice>
    <DetailList :items="items" class="rounded-lg border border-line bg-paper p-3" />
    <UiNotice v-if="draft.mode === 'all'" tone="warn">{{ t('a.entry.confirm.everyTerminal', { n: draft.terminals.length }) }}</UiNotice>
  </div>
</template>
