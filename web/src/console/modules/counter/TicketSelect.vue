<script setup lang="ts">
// One of a booking's tickets, by its id. A single ticket is only named.
import type { Ticket } from '@/api/types'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { usePlaceText } from '@/features/ticket/placeText'
import UiSelect from '@/ui/UiSelect.vue'

defineProps<{ tickets: readonly Ticket[] }>()
const ticketId = defineModel<string>({ required: true })

const placeText = usePlaceText()
const optionOf = (each: Ticket) => ({ value: each.ticket_id, text: `${each.passenger.name} · ${serviceTitle(each)} · ${placeText(each)}` })
</script>

<template>
  <UiSelect v-if="tickets.length > 1" v-model="ticketId" :label="$t('c.counter.ticket')" :options="tickets.map(optionOf)" />
  <p v-else>{{ tickets[0] ? optionOf(tickets[0]).text : $t('c.counter.noUnused') }}</p>
</template>
