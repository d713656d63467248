<script setup lang="ts">
// The driver's sales that can still be voided.
import { ref } from 'vue'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import PageSection from '../../ui/PageSection.vue'
import type { DriverDeparture } from '../gate/api'
import { useGateText } from '../gate/useGateText'
import type { VoidableSale } from './api'
import { confirmVoid } from './confirmVoid'
import SoldTickets from './SoldTickets.vue'

const { run } = defineProps<{ run: DriverDeparture }>()
const emit = defineEmits<{ voided: [] }>()

const text = useGateText()
const access = useAccessStore()
const shown = ref<VoidableSale>()
const ticketsOf = (sale: VoidableSale) => run.passengers.filter(({ reference }) => reference === sale.reference).map(({ ticket }) => ticket)
const places = (sale: VoidableSale) => ticketsOf(sale).map((ticket) => text.place(ticket)).join(' · ')

async function voidSale(sale: VoidableSale) {
  if (await confirmVoid(run.departure_id, sale)) emit('voided')
}
</script>

<template>
  <PageSection :heading="$t('c.driver.sale.recent')" flush>
    <ul class="divide-y divide-line">
      <li v-for="sale in run.voidable_sales" :key="sale.order_id" class="flex items-center justify-between gap-3 px-4 py-2">
        <p class="grow">
          <span class="font-semibold">{{ money(sale.total) }}</span> · <span class="font-mono">{{ sale.reference }}</span>
          <span class="block text-sm text-muted">{{ places(sale) }}</span>
        </p>
        <UiButton v-if="access.may('getOnBoardBarcodes')" @click="shown = sale">{{ $t('c.driver.sale.ticket') }}</UiButton>
        <UiButton variant="danger" @click="voidSale(sale)">{{ $t('c.driver.sale.void') }}</UiButton>
      </li>
    </ul>
    <UiDialog v-if="shown" :heading="shown.reference" @close="shown = undefined"><SoldTickets :order-id="shown.order_id" :reference="shown.reference" :ride="ticketsOf(shown)[0]" /></UiDialog>
  </PageSection>
</template>
