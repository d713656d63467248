<script setup lang="ts">
// Gives or corrects the names of a booking's passengers. A pasted list fills the fields from the one that it is pasted into.
import { computed, nextTick, reactive, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Booking } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useProblemText } from '@/composables/useProblemText'
import { ticketsOf } from '@/features/itinerary/bookingTickets'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useOrderStore } from '@/stores/orders'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiTextField from '@/ui/UiTextField.vue'
import { passengerField } from './passengerRules'
import { ticketTypeName } from './passengerTypes'
import { isProvisional, namesIn } from './provisionalNames'

const { booking } = defineProps<{ booking: Booking }>()
const emit = defineEmits<{ close: [] }>()

const { t } = useI18n()
const placeText = usePlaceText()
const problemText = useProblemText()
const orders = useOrderStore()
const form = useTemplateRef('form')
const deadlines = booking.name_deadlines ?? []
const until = deadlines.map((each) => each.until).sort((a, b) => Date.parse(a) - Date.parse(b))[0] ?? ''
const rows = reactive(
  ticketsOf(booking, deadlines.map(({ ticket_id }) => ticket_id)).map((ticket) => ({
    ticket_id: ticket.ticket_id,
    label: `${ticket.passenger.name} · ${ticketTypeName(ticket)}${ticket.place === 'seat' ? ` · ${placeText(ticket)}` : ''}`,
    before: ticket.passenger.name,
    name: isProvisional(ticket.passenger.name) ? '' : ticket.passenger.name,
  })),
)
// An empty field keeps its name.
const changed = computed(() => rows.filter(({ name, before }) => name.trim() && name.trim() !== before))
let sent: string[] = []

const { run: save, pending, problem } = useAsyncAction(async () => {
  sent = changed.value.map(({ ticket_id }) => ticket_id)
  await orders.changeNames(booking.booking_id, changed.value.map(({ ticket_id, name }) => ({ ticket_id, name: name.trim() })))
  emit('close')
})
const refusedTicket = computed(() => sent[passengerField(problem.value?.field)?.index ?? -1])
const refusal = computed(() => problem.value && (problem.value.code === 'invalid_field' ? t('passenger.nameInvalid') : problemText(problem.value)))

async function confirm(): Promise<void> {
  if (!changed.value.length) return emit('close')
  await save()
  await nextTick()
  form.value?.querySelector<HTMLElement>('[aria-invalid=true]')?.focus()
}

function paste(event: ClipboardEvent, from: number): void {
  const names = namesIn(event.clipboardData?.getData('text') ?? '')
  if (names.length < 2) return
  event.preventDefault()
  rows.slice(from, from + names.length).forEach((row, index) => (row.name = names[index]!))
}
</script>

<template>
  <UiDialog :heading="t('names.change')" @close="$emit('close')">
    <form ref="form" class="space-y-3" novalidate @submit.prevent="confirm">
      <p class="text-muted">{{ t('names.until', { time: `${dayText(dayOf(until))} ${clockTime(until)}` }) }} {{ rows.length > 4 ? t('names.pasteHint') : '' }}</p>
      <UiTextField
        v-for="(row, index) in rows"
        :key="row.ticket_id"
        v-model="row.name"
        :label="row.label"
        :error="row.ticket_id === refusedTicket ? refusal : undefined"
        :maxlength="64"
        autocomplete="off"
        @paste="paste($event, index)"
      />
      <UiProblem v-if="!refusedTicket" :problem="problem" />
      <div class="flex flex-wrap justify-end gap-3">
        <UiButton @click="$emit('close')">{{ t('common.back') }}</UiButton>
        <UiButton type="submit" variant="primary" :pending="pending">{{ t('names.save') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
