<script setup lang="ts">
// A booking's late journeys, each with its compensation and its certificate. With `asStaff`, for any booking.
import { computed, watch } from 'vue'
import { get, getBlob, put } from '@/api/client'
import type { Booking, Schemas } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useLoad } from '@/composables/useLoad'
import { saveFile } from '@/features/order/saveFile'
import { language } from '@/i18n'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { reasonText } from '@/i18n/serverTexts'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { givesUpFreeRefund } from './freeRefund'
import { latenessText } from './latenessText'

const { booking, asStaff, readOnly } = defineProps<{ booking: Booking; asStaff?: boolean; readOnly?: boolean }>()
const emit = defineEmits<{ claimed: [] }>()

const base = computed(() => (asStaff ? '/admin/bookings/{reference}' : '/bookings/{reference}'))
// The texts that address their reader.
const section = computed(() => (asStaff ? 'c.compensation.forStaff' : 'compensation'))
const path = computed(() => ({ reference: booking.booking_id }))
const { data, loadQuietly } = useLoad((signal) => get(`${base.value}/compensation`, { path: path.value, signal }))
watch(() => booking, loadQuietly, { immediate: true })

const claim = useAsyncAction(async () => {
  try {
    data.value = await put(`${base.value}/compensation`, { path: path.value, body: { due: data.value?.due.amount } })
  } finally {
    // After a refusal too, since the page was out of date.
    emit('claimed')
  }
})
const certificate = useAsyncAction(async (journey_id: string) => {
  const options = { path: { ...path.value, journey_id }, query: { lang: language.value } }
  saveFile(await getBlob(`${base.value}/journeys/{journey_id}/delay-certificate.pdf`, options), `${booking.reference}-delay.pdf`)
})

const timeText = (time: string): string => `${dayText(dayOf(time))} ${clockTime(time)}`
// Most operators have no scheme, and their passengers need not read that each time.
const isWorthSaying = ({ code }: NonNullable<Schemas['LateJourney']['refusal']>): boolean => !['compensation_not_offered', 'already_compensated'].includes(code)
</script>

<template>
  <section v-if="data?.journeys.length" class="card space-y-3 p-4 sm:px-5" :aria-label="$t('compensation.title')">
    <h2 class="text-lg font-semibold">{{ $t('compensation.title') }}</h2>
    <div v-for="journey in data.journeys" :key="journey.journey_id">
      <p class="font-medium">{{ placeName(journey.departure.station) }} – {{ placeName(journey.arrival.station) }} · {{ timeText(journey.departure.booked) }}</p>
      <p class="text-muted">{{ latenessText(journey) }}</p>
      <p v-if="journey.paid.amount" role="status">{{ $t('compensation.paid', { amount: money(journey.paid) }) }}</p>
      <p v-if="journey.claim_until">
        {{ $t(`${section}.${journey.automatic ? 'automatic' : 'due'}`, { amount: money(journey.due), time: timeText(journey.claim_until) }) }}
      </p>
      <p v-else-if="journey.refusal && isWorthSaying(journey.refusal)">{{ reasonText({ zh: journey.refusal.detail_zh, en: journey.refusal.detail }, journey.refusal.code) }}</p>
      <UiButton v-if="!readOnly" variant="quiet" class="-mx-2 px-2!" :disabled="certificate.pending.value" @click="certificate.run(journey.journey_id)">
        {{ $t('compensation.certificate') }}
      </UiButton>
    </div>
    <div v-if="data.due.amount && !readOnly" class="space-y-2">
      <UiNotice v-if="givesUpFreeRefund(booking, data)" tone="warn">{{ $t(`${section}.refundInstead`) }}</UiNotice>
      <UiButton variant="primary" :pending="claim.pending.value" @click="claim.run">{{ $t('compensation.claim', { amount: money(data.due) }) }}</UiButton>
      <p class="text-sm text-muted">{{ $t(`${section}.final`) }}</p>
    </div>
    <UiProblem :problem="claim.problem.value ?? certificate.problem.value" />
  </section>
</template>
