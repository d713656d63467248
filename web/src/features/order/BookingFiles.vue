<script setup lang="ts">
import { computed, ref } from 'vue'
import { api, type BookingFile } from '@/api/endpoints'
import type { Booking } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { language } from '@/i18n'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import InvoiceDialog from './InvoiceDialog.vue'
import { saveFile } from './saveFile'

const { booking } = defineProps<{ booking: Booking }>()

const hasTickets = computed(() => booking.orders.some(({ status }) => status === 'TICKETED'))
const invoicing = ref(false)
const { run: save, pending, problem } = useAsyncAction(async (file: BookingFile) =>
  saveFile(await api.bookingFile(booking.booking_id, file, language.value), `${booking.reference}.${file.split('.')[1]}`),
)
</script>

<template>
  <div>
    <div class="-mx-2 flex flex-wrap *:px-2! sm:gap-x-4">
      <UiButton v-if="hasTickets" variant="quiet" :disabled="pending" @click="save('tickets.pdf')">{{ $t('order.pdf') }}</UiButton>
      <UiButton v-if="hasTickets" variant="quiet" :disabled="pending" @click="save('calendar.ics')">{{ $t('order.calendar') }}</UiButton>
      <UiButton variant="quiet" @click="invoicing = true">{{ $t('invoice.heading') }}</UiButton>
    </div>
    <UiProblem :problem="problem" class="mt-2" />
    <InvoiceDialog v-if="invoicing" :booking-id="booking.booking_id" :reference="booking.reference" @close="invoicing = false" />
  </div>
</template>
