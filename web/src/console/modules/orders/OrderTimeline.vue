<script setup lang="ts">
// What happened to a booking, newest first. `references` are those of its orders.
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { duration, money } from '@/i18n/format'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'
import type { Resource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import PageSection from '../../ui/PageSection.vue'
import AcceptedTerms from './AcceptedTerms.vue'
import type { Timeline, TimelineEntry } from './api'
import { entryLabel } from './entryLabel'
import { methodName } from './methodName'
import { orderPath } from './orderText'

const { booking, reseller } = defineProps<{ booking: Booking; timeline: Resource<Timeline>; references: string[]; reseller?: string }>()

const { t } = useI18n()
const format = useFormat()
const returning: TimelineEntry['kind'][] = ['granted', 'cancelled', 'expired', 'refunded', 'change_completed', 'card_refunded', 'extras_completed', 'voided']

function details(entry: TimelineEntry) {
  const { kind, amount, fee, method, ticket_ids: tickets, cause, reason, delay_seconds: delay } = entry
  return [
    tickets && t('c.orders.timeline.tickets', { numbers: tickets.map((id) => id.split('-')[1]).join(', ') }, tickets.length),
    amount && (returning.includes(kind) ? t('c.orders.timeline.back', { amount: money(amount) }) : money(amount)),
    fee && t('c.orders.timeline.fee', { amount: money(fee) }),
    entryLabel(entry, booking).name ?? (method && methodName(method, reseller, t)),
    delay && t(delay < 0 ? 'journey.early' : 'c.orders.timeline.delay', { delay: duration(Math.round(Math.abs(delay) / 60)) }),
    cause && t(`c.orders.timeline.${cause === 'waived' && fee?.amount ? 'partial' : cause}`),
    reason && t(`c.orders.waiver.reasons.${reason}`),
  ].filter(Boolean).join(' · ')
}
</script>

<template>
  <PageSection :heading="$t('c.orders.timeline.heading')">
    <UiNotice v-if="timeline.data?.up_to_date === false" tone="warn" class="mb-3">{{ $t('c.orders.behind') }}</UiNotice>
    <AsyncContent v-slot="{ data }" :of="timeline" :empty="!timeline.data?.entries.length" :empty-heading="$t('c.orders.timeline.empty')">
      <ol>
        <li v-for="(entry, index) in [...data.entries].reverse()" :key="index" class="relative ms-1 border-s border-line ps-4 pb-3 last:border-transparent last:pb-0">
          <span class="absolute -start-[5px] top-1.5 size-[9px] rounded-full" :class="index === 0 ? 'bg-rail' : 'bg-line-strong'" aria-hidden="true" />
          <p class="font-medium">
            {{ $t(entryLabel(entry, booking).key) }}
            <span v-if="entry.other_order && ['changed', 'extras_changed'].includes(entry.kind)" class="font-mono font-normal">{{ entry.other_order.reference }}</span>
            <RouterLink v-else-if="entry.other_order && !references.includes(entry.other_order.reference)" :to="orderPath(entry.other_order)" class="link font-mono font-normal">{{ entry.other_order.reference }}</RouterLink>
          </p>
          <p v-if="details(entry)">{{ details(entry) }}</p>
          <AcceptedTerms v-if="entry.accepted_terms" :version="entry.accepted_terms" />
          <p v-if="entry.text" class="wrap-anywhere whitespace-pre-line">{{ entry.text }}</p>
          <p class="text-sm text-muted">
            <time :datetime="entry.at">{{ format.dateTime(entry.at) }}</time>
            <template v-if="references.length > 1"> · <span class="font-mono">{{ entry.reference }}</span></template>
            <template v-if="entry.staff"> · {{ $t('c.orders.timeline.by', { name: entry.staff.username || $t('c.orders.erased') }) }}</template>
          </p>
        </li>
      </ol>
    </AsyncContent>
  </PageSection>
</template>
