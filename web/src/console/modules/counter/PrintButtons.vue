<script setup lang="ts">
// Prints the valid tickets and the cash receipt of an order's booking. With `shortcut`, F8 does too.
// A sale that `isNew` has no other orders, and so prints even while the order store is behind.
import { computed } from 'vue'
import { Printer } from '@lucide/vue'
import type { Order } from '@/api/types'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { counterApi } from './api'
import KeyHint from './KeyHint.vue'
import { passengerLanguage } from './passengerLanguage'
import PassengerLanguageSelect from './PassengerLanguageSelect.vue'
import PaperSelect from './PaperSelect.vue'
import { usePrinter } from './usePrinter'
import { useShortcuts } from './useShortcuts'

const props = defineProps<{ order: Order; tendered?: number; shortcut?: boolean; hasReceipt?: boolean; isNew?: boolean }>()

const access = useAccessStore()
const isShown = computed(() => access.may('printTickets') && (props.order.status === 'TICKETED' || props.hasReceipt))
const { print, pending, problem } = usePrinter(
  () => props.order.booking_reference,
  (query) => counterApi.ticketsPdf(props.order.order_id, { ...query, lang: passengerLanguage.value, scope: props.isNew ? 'order' : 'booking', tendered: props.tendered }),
)

if (props.shortcut) useShortcuts({ F8: () => isShown.value && print() })
defineExpose({ print })
</script>

<template>
  <div v-if="isShown" class="flex flex-wrap gap-2">
    <UiButton class="grow" :aria-busy="pending" :aria-keyshortcuts="shortcut ? 'F8' : undefined" @click="print()">
      <Printer class="size-4" aria-hidden="true" />{{ $t('c.ui.print') }} <KeyHint v-if="shortcut" name="F8" />
    </UiButton>
    <PaperSelect />
    <PassengerLanguageSelect compact />
    <UiProblem :problem="problem" class="basis-full" />
  </div>
</template>
