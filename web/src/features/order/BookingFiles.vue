<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Booking } from '@/api/types'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import InvoiceDialog from './InvoiceDialog.vue'
import { useBookingFile } from './useBookingFile'

const { booking } = defineProps<{ booking: Booking }>()

const hasTickets = computed(() => booking.orders.some(({ status }) => status === 'TICKETED'))
const invoicing = ref(false)
const { save, pending, problem } = useBookingFile(() => booking)
</script>

<template>
  <div>
    <div class="-mx-2 flex flex-wrap *:px-2! sm:gap-x-4">
      <UiButton v-if="hasTickets" variant="quiet" :disabled="pending" @click="save(booking.boarding_pass ? 'boarding-passes.pdf' : 'tickets.pdf')">{{ $t('order.pdf') }}</UiButton>
      <UiButton v-if="hasTickets" variant="quiet" :disabled="pending" @click="save('calendar.ics')">{{ $t('order.calendar') }}</UiButton>
      <UiButton variant="quiet" @click="invoicing = true">{{ $t('invoice.heading') }}</UiButton>
    </div>
    <UiProblem :problem="problem" class="mt-2" />
    <InvoiceDialog v-if="invoicing" :booking-id="booking.booking_id" :reference="booking.reference" @close="invoicing = false" />
  </div>
</template>
