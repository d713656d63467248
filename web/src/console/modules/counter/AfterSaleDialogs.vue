<script setup lang="ts">
// The refund and change dialogs of a booking's page. `changed` also follows Cancel, because a request without a
// response may have gone through. None opens while the booking `isStale`.
import type { Booking } from '@/api/types'
import InfantDialog from '@/features/passenger/InfantDialog.vue'
import { counterApi } from './api'
import type { AfterSaleStep } from './bookingState'
import ChangeDialog from './ChangeDialog.vue'
import DroppedKeysDialog from './DroppedKeysDialog.vue'
import RefundDialog from './RefundDialog.vue'
import { findRequest } from './storedRequests'

const props = defineProps<{ booking: Booking; isStale: boolean }>()
const emit = defineEmits<{ changed: [] }>()
const step = defineModel<AfterSaleStep | undefined>({ required: true })

const interrupted = (['refund', 'change', 'seat', 'extras'] as const).find((kind) => findRequest(`${kind}.${props.booking.booking_id}`))
if (interrupted) step.value = { kind: interrupted }

function close() {
  step.value = undefined
  emit('changed')
}
</script>

<template>
  <template v-if="step && !isStale">
    <RefundDialog v-if="step.kind === 'refund'" :booking="booking" :ticket-ids="step.ticketIds" @close="close" />
    <InfantDialog v-else-if="step.kind === 'infant'" :booking="booking" :send="counterApi.addInfant" @close="close" />
    <ChangeDialog v-else :booking="booking" :kind="step.kind" :journey-id="step.kind === 'change' ? step.journeyId : undefined" @close="close" />
  </template>
  <DroppedKeysDialog />
</template>
