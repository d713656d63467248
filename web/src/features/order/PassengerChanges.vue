<script setup lang="ts">
// The buttons with which a buyer changes names or adds an infant, where that is possible.
import { computed, defineAsyncComponent, ref } from 'vue'
import type { Booking } from '@/api/types'
import { ticketsOf } from '@/features/itinerary/bookingTickets'
import { freeLaps } from '@/features/passenger/freeLaps'
import { isProvisional } from '@/features/passenger/provisionalNames'
import { useOrderStore } from '@/stores/orders'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'

const NamesDialog = defineAsyncComponent(() => import('@/features/passenger/NamesDialog.vue'))
const InfantDialog = defineAsyncComponent(() => import('@/features/passenger/InfantDialog.vue'))

const { booking } = defineProps<{ booking: Booking }>()

const orders = useOrderStore()
const dialog = ref<'names' | 'infant'>()
const hasFreeLap = computed(() => freeLaps(booking).length > 0)
const unnamed = computed(() => ticketsOf(booking, booking.name_deadlines?.map(({ ticket_id }) => ticket_id) ?? []).filter(({ passenger }) => isProvisional(passenger.name)).length)
</script>

<template>
  <UiNotice v-if="unnamed" tone="warn">{{ $t('names.missing', { count: unnamed }) }}</UiNotice>
  <div v-if="booking.name_deadlines || hasFreeLap" class="flex flex-wrap gap-3">
    <UiButton v-if="booking.name_deadlines" :variant="unnamed ? 'primary' : 'plain'" @click="dialog = 'names'">{{ $t('names.change') }}</UiButton>
    <UiButton v-if="hasFreeLap" @click="dialog = 'infant'">{{ $t('infant.add') }}</UiButton>
  </div>
  <NamesDialog v-if="dialog === 'names'" :booking="booking" @close="dialog = undefined" />
  <InfantDialog v-if="dialog === 'infant'" :booking="booking" :send="orders.addInfant" @close="dialog = undefined" />
</template>
