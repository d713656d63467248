<script setup lang="ts">
// Passengers to call, and failed payments, refunds, emails and provider calls.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '../../composables/useFormat'
import PageSection from '../../ui/PageSection.vue'
import type { Tone } from '../../ui/StatusTag.vue'
import type { BoundedCount, Dashboard } from './api'
import StatusRows from './StatusRows.vue'

const { dashboard } = defineProps<{ dashboard: Dashboard }>()

const { t } = useI18n()
const format = useFormat()

function row(name: string, found: BoundedCount | number | undefined, tone: Tone, to: string) {
  if (found === undefined) return []
  const { count, more } = typeof found === 'number' ? { count: found, more: false } : found
  return [{ label: t(`c.dashboard.attention.${name}`), value: format.number(count) + (more ? '+' : ''), tone: count > 0 ? tone : undefined, to }]
}

const rows = computed(() => {
  const { payments, refunds, emails, providers } = dashboard
  return [
    ...row('passengerCalls', dashboard.passenger_calls, 'danger', '/passenger-calls'),
    ...row('failedPayments', payments?.failed_today, 'warn', '/payouts/failed-payments'),
    ...row('retriedPayments', payments?.retrying, 'danger', '/payouts/failed-payments'),
    ...row('refundsDue', refunds?.due, 'warn', '/payouts'),
    ...row('failingRefunds', refunds?.failing, 'danger', '/payouts'),
    ...row('disputes', refunds?.open_disputes, 'danger', '/payouts/disputes'),
    ...row('failedEmails', emails?.failed, 'danger', '/emails?status=failed'),
    ...row('waitingEmails', emails?.sending ? emails.waiting : undefined, 'neutral', '/emails?status=waiting'),
    ...row('providerErrors', providers?.recent_errors, 'danger', '/payouts/provider-errors'),
  ]
})
</script>

<template>
  <PageSection :heading="t('c.dashboard.attention.heading')" flush><StatusRows :rows="rows" /></PageSection>
</template>
