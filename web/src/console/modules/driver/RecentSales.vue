<script setup lang="ts">
// The driver's sales that can still be voided.
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import PageSection from '../../ui/PageSection.vue'
import type { DriverDeparture } from '../gate/api'
import { useGateText } from '../gate/useGateText'
import type { VoidableSale } from './api'
import { confirmVoid } from './confirmVoid'

const { run } = defineProps<{ run: DriverDeparture }>()
const emit = defineEmits<{ voided: [] }>()

const text = useGateText()
const places = (sale: VoidableSale) => run.passengers.filter(({ reference }) => reference === sale.reference).map(({ ticket }) => text.place(ticket)).join(' · ')

async function voidSale(sale: VoidableSale) {
  if (await confirmVoid(run.departure_id, sale)) emit('voided')
}
</script>

<template>
  <PageSection :heading="$t('c.driver.sale.recent')" flush>
    <ul class="divide-y divide-line">
      <li v-for="sale in run.voidable_sales" :key="sale.order_id" class="flex items-center justify-between gap-3 px-4 py-2">
        <p>
          <span class="font-semibold">{{ money(sale.total) }}</span> · <span class="font-mono">{{ sale.reference }}</span>
          <span class="block text-sm text-muted">{{ places(sale) }}</span>
        </p>
        <UiButton variant="danger" @click="voidSale(sale)">{{ $t('c.driver.sale.void') }}</UiButton>
      </li>
    </ul>
  </PageSection>
</template>
