<script setup lang="ts">
// Why a booking is not what its passenger may expect, and what it waits for.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { allTickets } from '@/features/itinerary/bookingTickets'
import WishList from '@/features/waitlist/WishList.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'
import PageSection from '../../ui/PageSection.vue'
import { cardOrder, currentOrder, currentTickets, isReissued, unpaidOrder } from './bookingState'

const { booking } = defineProps<{ booking: Booking }>()

const { t } = useI18n()
const format = useFormat()
const waiting = computed(() => (allTickets(booking).length ? undefined : booking.orders[0]?.waits_for))

const sentences = computed(() => {
  const { status } = currentOrder(booking)
  const unpaid = unpaidOrder(booking)
  const changed = allTickets(booking).filter((ticket) => ticket.status === 'CHANGED')
  const replaced = new Set(changed.filter((ticket) => !isReissued(booking, ticket)).map(({ service }) => service))
  const used = currentTickets(booking).filter(({ checked_in }) => checked_in).length
  return [
    status === 'INIT' && t('c.counter.notice.deposit'),
    status === 'PAID' && t('c.counter.notice.waitlisted'),
    (status === 'CANCELLED' || status === 'EXPIRED') && t(waiting.value ? 'c.counter.notice.waitlistEnded' : cardOrder(booking) ? 'c.counter.notice.cardNeverPaid' : 'c.counter.notice.neverPaid'),
    status === 'TICKETED' && replaced.size > 0 && t('c.counter.notice.replaced', { trains: [...replaced].join(', ') }),
    status === 'TICKETED' && changed.some((ticket) => isReissued(booking, ticket)) && t('c.counter.notice.reissued'),
    unpaid?.replaces && unpaid.hold_expires_at && t('c.counter.notice.unpaidChange', { time: format.dateTime(unpaid.hold_expires_at) }),
    ...[...new Set(booking.money.on_account?.map(({ name }) => name))].map((name) => t('c.billingAccounts.counter.notice', { name })),
    used > 0 && t('c.counter.notice.used', used),
  ].flatMap((sentence) => sentence || [])
})
</script>

<template>
  <UiNotice v-if="sentences.length" tone="info" class="space-y-1">
    <p v-for="sentence in sentences" :key="sentence">{{ sentence }}</p>
  </UiNotice>
  <PageSection v-if="waiting" :heading="$t('waitlist.waitingFor')"><WishList :wishes="waiting.wishes" /></PageSection>
</template>
