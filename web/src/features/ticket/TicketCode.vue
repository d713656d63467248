<script setup lang="ts">
// A ticket's barcode.
import { computed } from 'vue'
import type { Ticket } from '@/api/types'
import { barcodeKey, savedBarcode } from '@/features/offline/savedTrips'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { asItRuns } from './asItRuns'
import { fetchBarcode } from './fetchBarcode'
import { usePlaceText } from './placeText'
import ZoomableCode from './ZoomableCode.vue'

const { ticket } = defineProps<{ ticket: Ticket }>()

const placeText = usePlaceText()
const now = computed(() => asItRuns(ticket))
</script>

<template>
  <ZoomableCode :label="$t('ticket.code', { name: ticket.passenger.name })" :mode="ticket.mode" :version="barcodeKey(ticket)" :fetch="() => fetchBarcode(ticket)" :find-saved="() => savedBarcode(ticket)" size="w-32">
    <p class="text-2xl font-semibold">{{ now.service }} · {{ placeText(ticket) }}</p>
    <p>{{ ticket.passenger.name }}</p>
    <p class="text-muted">{{ placeName(now.from) }} → {{ placeName(now.to) }}</p>
    <p v-if="now.departs_at" class="text-muted">{{ dayText(dayOf(now.departs_at), 'long') }} {{ clockTime(now.departs_at) }}</p>
  </ZoomableCode>
</template>
