<script setup lang="ts">
// The cost and deadline of each action on a sold ticket, or why it is refused, and the ticket's full terms.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { TicketAction, TicketActions } from '@/api/types'
import { isOffered, type ActionKind } from '@/features/itinerary/openTickets'
import { ownFee } from '@/features/itinerary/ownFee'
import { stillToReturn } from '@/features/order/stillToReturn'
import { productText as pt } from '@/features/product/productText'
import { listText, money } from '@/i18n/format'
import { nameOf, reasonText } from '@/i18n/serverTexts'
import UiChevron from '@/ui/UiChevron.vue'
import TermsTables from './TermsTables.vue'
import { deadline, useTermsText } from './termsText'

const { actions, kinds = ['refund', 'change'] } = defineProps<{ actions: TicketActions; kinds?: readonly ActionKind[] }>()

const { t } = useI18n()
const topics = useTermsText(() => actions.terms)

function textOf(action: TicketAction): string {
  const { refusal, allowed, to_return: toReturn, lost_discount: lostDiscount, until } = action
  const fee = action.fee && ownFee(action.fee, action)
  if (!allowed && isOffered(action)) return t('terms.withChildren')
  // The text of `past_date` asks a buyer to choose another day.
  if (!allowed) return refusal && refusal.code !== 'past_date' ? reasonText({ zh: refusal.detail_zh, en: refusal.detail }, refusal.code) : t('terms.notAllowed')
  return [
    toReturn && t('terms.amountBack', { amount: money(stillToReturn({ ...action, to_return: toReturn })) }),
    fee && (fee.amount ? t('terms.feeAmount', { amount: money(fee) }) : t('terms.noFee')),
    lostDiscount && pt('refund.lostDiscount', { amount: money(lostDiscount) }),
    until && t('terms.before', { time: deadline(until) }),
  ].filter(Boolean).join(' · ')
}

// Actions with the same text share a row, so that one reason is given once.
const rows = computed(() =>
  [...new Set(kinds.map((kind) => textOf(actions[kind])))].filter(Boolean).map((text) => ({
    text,
    label: listText(kinds.filter((kind) => textOf(actions[kind]) === text).map((kind) => t(`terms.actions.${kind}`))),
  })),
)
</script>

<template>
  <div class="text-sm">
    <p v-if="actions.seat_away_from && actions.seat.allowed" class="mb-2 font-medium text-warn">{{ $t('seat.awayFrom', { extra: nameOf(actions.seat_away_from) }) }}</p>
    <dl class="grid grid-cols-[fit-content(35%)_1fr] gap-x-3 gap-y-1">
      <template v-for="{ label, text } in rows" :key="text">
        <dt class="text-muted">{{ label }}</dt>
        <dd>{{ text }}</dd>
      </template>
    </dl>
    <details v-if="topics.some((topic) => topic.rows.length)" class="group">
      <summary class="flex min-h-11 w-fit cursor-pointer list-none items-center gap-1 text-rail [&::-webkit-details-marker]:hidden">
        {{ $t('terms.details') }}<UiChevron class="group-open:rotate-180" />
      </summary>
      <TermsTables :topics="topics" />
    </details>
  </div>
</template>
