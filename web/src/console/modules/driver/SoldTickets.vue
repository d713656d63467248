<script setup lang="ts">
// The tickets of a sale on board, for the buyer to photograph, or to print.
import { Printer } from '@lucide/vue'
import CodePicture from '@/features/ticket/CodePicture.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import { passengerLanguage } from '../counter/passengerLanguage'
import PassengerLanguageSelect from '../counter/PassengerLanguageSelect.vue'
import PaperSelect from '../counter/PaperSelect.vue'
import { usePrinter } from '../counter/usePrinter'
import { useGateText, type TicketRide } from '../gate/useGateText'
import { driverApi } from './api'

// `ride`: any of its tickets, since a sale on board is for one ride.
const { orderId, reference } = defineProps<{ orderId: string; reference: string; ride?: TicketRide }>()

const text = useGateText()
const access = useAccessStore()
const barcodes = useResource(async (signal) => (access.may('getOnBoardBarcodes') ? driverApi.barcodes(orderId, signal) : []))
const { print, pending, problem } = usePrinter(() => reference, (query) => driverApi.ticketsPdf(orderId, { ...query, lang: passengerLanguage.value }))
</script>

<template>
  <div class="space-y-3">
    <UiProblem :problem="barcodes.problem" :retry="barcodes.reload" />
    <p v-if="barcodes.data?.length" class="text-center text-muted">{{ $t('c.driver.sale.photograph') }}</p>
    <figure v-for="({ ticket_id, svg }, index) in barcodes.data" :key="ticket_id" class="text-center" data-barcode>
      <CodePicture :svg="svg" :label="$t('c.driver.sale.barcode', { number: index + 1, count: barcodes.data!.length })" class="mx-auto size-64 rounded-xl p-2" />
      <figcaption>
        <template v-if="ride">
          <p class="font-semibold wrap-anywhere">{{ text.route(ride) }}</p>
          <p>{{ text.train(ride) }}</p>
        </template>
        <p v-if="barcodes.data!.length > 1" class="text-sm text-muted">{{ index + 1 }} / {{ barcodes.data!.length }}</p>
      </figcaption>
    </figure>
    <div v-if="access.may('printOnBoardTickets')" class="flex flex-wrap gap-2">
      <UiButton class="grow" :pending="pending" @click="print()"><Printer class="size-4" aria-hidden="true" />{{ $t('c.ui.print') }}</UiButton>
      <PaperSelect />
      <PassengerLanguageSelect compact />
      <UiProblem :problem="problem" class="basis-full" />
    </div>
  </div>
</template>
