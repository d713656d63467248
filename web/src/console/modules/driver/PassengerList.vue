<script setup lang="ts">
// Passengers with their buttons. Undo is not where Check in was, so that a double tap does not take it back.
import { ref } from 'vue'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import type { BoardingAction, BoardingTicket } from '../gate/api'
import { useOfflineStore } from '../gate/offlineStore'
import { useGateText } from '../gate/useGateText'
import { opensBeforeMs } from '../gate/verdict'
import type { PassengerRow } from './useRun'

defineProps<{ heading: string; description?: string; rows: PassengerRow[]; shows: 'from' | 'to' | 'both' }>()

const text = useGateText()
const access = useAccessStore()
const offline = useOfflineStore()
const unsaved = ref<string>()

const isTooEarly = ({ departs_at }: BoardingTicket): boolean => offline.now() < Date.parse(departs_at ?? '') - opensBeforeMs

async function mark(ticket: BoardingTicket, action: BoardingAction) {
  unsaved.value = undefined
  try {
    await offline.mark(ticket, action)
  } catch (error) {
    console.error(error)
    unsaved.value = ticket.ticket_id
  }
}
</script>

<template>
  <PageSection :heading="heading" :description="description" flush>
    <p v-if="!rows.length" class="px-4 py-3 text-muted">{{ $t('c.driver.nobody') }}</p>
    <ul v-else class="divide-y divide-line">
      <li v-for="{ ticket, name, reference, former_reference, state, conflict } in rows" :key="ticket.ticket_id" :data-boarding="state" class="space-y-1 px-4 py-3">
        <p class="flex items-baseline justify-between gap-3 text-lg font-semibold">
          <bdi class="min-w-0 wrap-anywhere">{{ name || text.passenger(ticket) }}</bdi>
          <span class="shrink-0">{{ text.place(ticket) }}</span>
        </p>
        <p class="text-muted">
          {{ shows === 'both' ? text.route(ticket) : $t(`c.driver.${shows}`, { stop: placeName(ticket[shows]!) }) }} ·
          <span class="font-mono whitespace-nowrap">{{ reference }}</span>
          <span v-if="former_reference" class="font-mono wrap-anywhere"> · <bdi>{{ former_reference }}</bdi></span>
        </p>
        <p v-if="ticket.extras" class="font-medium">{{ text.extras(ticket) }}</p>
        <p v-if="shows !== 'from' && text.proof(ticket)" class="font-medium text-warn">{{ text.proof(ticket) }}</p>
        <p v-if="ticket.test" class="text-sm text-danger">{{ $t('ticket.test') }}</p>
        <p v-if="conflict || unsaved === ticket.ticket_id" role="alert" class="font-medium text-danger">{{ conflict ? text.conflict(conflict) : $t('c.driver.notSaved') }}</p>
        <StatusTag v-if="shows === 'from' || isTooEarly(ticket) || !access.may('markBoarding')" :tone="state === 'checked_in' ? 'good' : 'neutral'">{{ $t(`c.driver.states.${state}`) }}</StatusTag>
        <div v-else class="grid grid-cols-2 items-center gap-2 pt-1">
          <UiButton @click="mark(ticket, state === 'expected' ? 'no_show' : state === 'no_show' ? 'undo_no_show' : 'undo_check_in')">
            {{ $t(state === 'expected' ? 'c.driver.states.no_show' : 'c.driver.undo') }}
          </UiButton>
          <UiButton v-if="state === 'expected'" variant="primary" @click="mark(ticket, 'check_in')">{{ $t('c.driver.checkIn') }}</UiButton>
          <StatusTag v-else :tone="state === 'checked_in' ? 'good' : 'warn'" class="justify-self-center">{{ $t(`c.driver.states.${state}`) }}</StatusTag>
        </div>
      </li>
    </ul>
  </PageSection>
</template>
