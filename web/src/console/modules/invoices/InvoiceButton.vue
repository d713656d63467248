<script setup lang="ts">
// Opens the invoices of a booking that was paid, to issue or download one.
import { ref } from 'vue'
import type { Booking, InvoiceBuyer } from '@/api/types'
import InvoiceDialog from '@/features/order/InvoiceDialog.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { passengerLanguage } from '../counter/passengerLanguage'
import PassengerLanguageSelect from '../counter/PassengerLanguageSelect.vue'
import { invoiceApi } from './api'

defineProps<{ booking: Booking }>()

const access = useAccessStore()
const isOpen = ref(false)
const routes = {
  invoices: invoiceApi.ofBooking,
  invoicesPdf: invoiceApi.pdf,
  makeOutInvoice: (reference: string, buyer: InvoiceBuyer) => invoiceApi.issue(reference, { ...buyer, language: passengerLanguage.value }),
}
</script>

<template>
  <UiButton v-if="booking.money.paid.amount && !booking.money.on_account && access.may('issueAnyInvoices')" @click="isOpen = true">{{ $t('invoice.invoice') }}</UiButton>
  <InvoiceDialog v-if="isOpen" :booking-id="booking.booking_id" :reference="booking.reference" :routes="routes" @close="isOpen = false">
    <PassengerLanguageSelect />
  </InvoiceDialog>
</template>
