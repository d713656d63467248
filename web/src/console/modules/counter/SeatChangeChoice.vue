<script setup lang="ts">
// The seat that one ticket of a booking moves to.
import { computed, ref, useTemplateRef, watch, watchEffect } from 'vue'
import type { Booking, SeatChoice } from '@/api/types'
import { seatChange } from '@/features/change/newRoute'
import { ticketsAllowing } from '@/features/itinerary/openTickets'
import SeatPicker from '@/features/seat/SeatPicker.vue'
import type { BookingChange } from './api'
import TicketSelect from './TicketSelect.vue'

const props = defineProps<{ booking: Booking; rejected: boolean }>()
const emit = defineEmits<{ chosen: [change: BookingChange | undefined] }>()

const root = useTemplateRef('root')
const tickets = ticketsAllowing(props.booking, 'seat')
const ticketId = ref(tickets[0]?.ticket_id ?? '')
const ticket = computed(() => tickets.find(({ ticket_id }) => ticket_id === ticketId.value))
const seats = ref<SeatChoice[]>([])

watch(ticketId, () => (seats.value = []), { flush: 'sync' })
watchEffect(() => emit('chosen', ticket.value && seatChange(ticket.value, seats.value)))

defineExpose({ focus: () => root.value?.querySelector('select')?.focus() })
</script>

<template>
  <div ref="root" class="space-y-3">
    <TicketSelect v-model="ticketId" :tickets="tickets" />
    <SeatPicker v-if="ticket" :key="ticketId" v-model="seats" :leg="ticket" :class-code="ticket.class" :wanted="1" version="" :rejected="rejected" />
  </div>
</template>
