<script setup lang="ts">
// Moves a sold ticket to another seat of its ride, at a quoted cost.
import { ref } from 'vue'
import type { Booking, SeatChoice, Ticket } from '@/api/types'
import ChangeBalance from '@/features/itinerary/ChangeBalance.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import { usePlaceText } from '@/features/ticket/placeText'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { seatChange } from './newRoute'
import { useQuotedChange } from './useQuotedChange'

const { booking, ticket } = defineProps<{ booking: Booking; ticket: Ticket }>()
const emit = defineEmits<{ close: [] }>()

const placeText = usePlaceText()
const seats = ref<SeatChoice[]>([])
const { quote, noQuote, quoting, pending, problem, retry, confirm } = useQuotedChange(booking.booking_id, () => seatChange(ticket, seats.value))

async function submit(): Promise<void> {
  if (await confirm()) emit('close')
}
</script>

<template>
  <UiDialog :heading="$t('seat.for', { name: ticket.passenger.name })" wide @close="$emit('close')">
    <div class="space-y-3">
      <p class="text-muted">{{ serviceTitle(ticket) }} · {{ placeName(ticket.from) }} → {{ placeName(ticket.to) }} · {{ $t('seat.current', { place: placeText(ticket) }) }}</p>
      <SeatPicker v-model="seats" :leg="ticket" :class-code="ticket.class" :wanted="1" version="" :rejected="problem?.code === 'seat_taken'" />
      <div v-if="quote && !noQuote" class="space-y-1 border-t border-line pt-3" :class="{ 'opacity-50': quoting }" :aria-busy="quoting" aria-live="polite">
        <ChangeBalance :quote="quote" class="text-lg" />
        <p class="text-sm text-muted">{{ $t('seat.reissued') }}</p>
      </div>
      <UiProblem :problem="problem" :retry="retry" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton variant="primary" :disabled="!quote || quoting || !!noQuote" :pending="pending" @click="submit">
          {{ $t(quote?.to_pay.amount ? 'change.confirmPay' : 'seat.confirm') }}
        </UiButton>
      </div>
    </div>
  </UiDialog>
</template>
