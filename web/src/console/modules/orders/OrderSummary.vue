<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { contactOf } from '@/features/guest/useContactField'
import { productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import { useFormat } from '../../composables/useFormat'
import DetailList from '../../ui/DetailList.vue'
import PageSection from '../../ui/PageSection.vue'
import { currentTickets, orderSum, unpaidOrder } from '../counter/bookingState'
import { ordersApi, type Timeline } from './api'
import CorrectionButton from './CorrectionButton.vue'
import CustomerLink from './CustomerLink.vue'

const { booking, timeline } = defineProps<{ booking: Booking; timeline?: Timeline }>()
const emit = defineEmits<{ changed: [] }>()

const { t } = useI18n()
const access = useAccessStore()
const store = useSettingsStore()
const format = useFormat()
const first = computed(() => booking.orders[0]!)
const unpaid = computed(() => unpaidOrder(booking))
const price = computed(() => currentTickets(booking).reduce((sum, ticket) => sum + (ticket.status === 'TICKETED' ? ticket.price.amount : 0), 0))

const byVoucher = computed(() => orderSum(booking, 'paid_by_voucher'))

const items = computed(() => [
  { label: t('c.orders.summary.total'), value: price.value ? money({ ...first.value.total, amount: price.value }) : undefined },
  { label: t('c.promoCodes.discount'), value: first.value.discount && `${money(first.value.discount)} · ${first.value.promo_code}` },
  { label: pt('voucher.paid'), value: byVoucher.value && money(byVoucher.value) },
  { label: t('c.orders.summary.due'), value: unpaid.value?.due && money(unpaid.value.due) },
  { label: t('c.orders.summary.payBy'), value: unpaid.value?.hold_expires_at && format.dateTime(unpaid.value.hold_expires_at) },
  { label: t('c.orders.customer'), id: 'customer' },
  { label: t('c.orders.channel'), value: timeline?.channel && t(`c.orders.channels.${timeline.channel}`) },
  { label: t('c.orders.created'), value: format.dateTime(first.value.created_at) },
  { label: t('c.orders.summary.id'), id: 'id' },
])

async function correctEmail(email: string): Promise<string> {
  const { tickets_sent } = await ordersApi.correctEmail(booking.booking_id, contactOf(email))
  emit('changed')
  return t(tickets_sent ? 'c.orders.correct.email.sent' : 'c.orders.correct.email.done')
}
</script>

<template>
  <PageSection :heading="$t('c.orders.summary.heading')">
    <DetailList :items="items">
      <template v-if="timeline" #customer>
        <CustomerLink :customer="timeline.customer" />
        <CorrectionButton v-if="timeline.customer?.kind === 'guest' && access.may('correctOrderEmail')" :what="store.settings?.sends_sms ? 'contact' : 'email'" :save="correctEmail" />
      </template>
      <template #id><span class="font-mono text-sm">{{ booking.booking_id }}</span></template>
    </DetailList>
  </PageSection>
</template>
