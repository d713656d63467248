<script setup lang="ts">
// The passengers of a scanned boarding pass: staff choose who boards, and then see the verdict on each.
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { CircleCheck, CircleX } from '@lucide/vue'
import UiButton from '@/ui/UiButton.vue'
import UiSpinner from '@/ui/UiSpinner.vue'
import type { BoardingTicket } from './api'
import { bySeat } from './bySeat'
import { useGateText } from './useGateText'
import type { PartyVerdict } from './verdict'

const { party, nameOf } = defineProps<{ party: PartyVerdict; nameOf?: (ticket: BoardingTicket) => string | undefined }>()
defineEmits<{ board: [tickets: BoardingTicket[]] }>()

const { t } = useI18n()
const text = useGateText()
const leavesAt = ({ departs_at }: BoardingTicket): number => Date.parse(departs_at ?? '') || 0
const first = party.tickets.reduce((earliest, each) => (leavesAt(each) < leavesAt(earliest) ? each : earliest))
const waiting = party.tickets.filter(({ checked_in }) => !checked_in).sort(bySeat)
// A ticket from a later stop is a change of seats, or somebody who joins there.
const ticked = ref(waiting.filter((each) => leavesAt(each) === leavesAt(first)).map(({ ticket_id }) => ticket_id))

// A refunded passenger leaves the list, but the refusal must still name them.
const names = new Map(party.tickets.map((ticket) => [ticket.ticket_id, nameOf?.(ticket)]))

const isBusy = computed(() => party.results?.some(({ verdict }) => !verdict))
const admitted = computed(() => party.results?.filter(({ verdict }) => verdict?.kind === 'admit').length ?? 0)
const refused = computed(() => (party.results?.length ?? 0) - admitted.value)
const heading = computed(() => {
  if (!party.results) return { text: t('c.gate.party.choose'), colours: 'bg-[#f5c242] text-[#1b2420]' }
  if (isBusy.value) return { text: t('c.gate.checking'), colours: 'bg-[#48524d] text-[#fff]' }
  if (refused.value) return { text: t('c.gate.party.partly', { count: admitted.value, refused: refused.value }), colours: 'bg-[#b3261e] text-[#fff]' }
  return { text: t('c.gate.party.boarded', { count: admitted.value }), colours: 'bg-[#12683f] text-[#fff]' }
})
// Refusals come first, since a group's list is longer than the screen.
const rows = computed(() => {
  const all = party.results ?? waiting.map((ticket) => ({ ticket, verdict: undefined }))
  const withProblem = all.map(({ ticket, verdict }) => ({ ticket, verdict, problem: verdict && 'problem' in verdict ? verdict.problem : undefined }))
  return withProblem.sort((a, b) => Number(!a.problem) - Number(!b.problem))
})

const details = (ticket: BoardingTicket): string =>
  [names.get(ticket.ticket_id) && text.place(ticket), ticket.place === 'lap' ? t('passenger.types.infant') : text.passenger(ticket), text.fare(ticket), text.extras(ticket), text.route(ticket) !== text.route(first) && text.route(ticket)].filter(Boolean).join(' · ')
</script>

<template>
  <div class="card min-w-0 overflow-hidden" :data-boarded="party.results && !isBusy ? admitted : undefined">
    <div class="space-y-1 p-4 text-lg sm:px-8" :class="heading.colours">
      <p class="text-3xl font-bold sm:text-5xl">{{ heading.text }}</p>
      <p>{{ text.train(first) }} · {{ text.route(first) }}</p>
      <p v-if="!party.results && waiting.length < party.tickets.length" class="font-semibold">{{ $t('c.gate.party.earlier', { count: party.tickets.length - waiting.length }) }}</p>
    </div>
    <p v-if="party.tickets.some(({ test }) => test)" class="bg-[#b3261e] px-4 py-2 text-lg font-semibold text-[#fff] sm:px-8">{{ $t('ticket.test') }}</p>
    <div v-if="!party.results" class="flex gap-3 px-4 pt-4 sm:px-8">
      <UiButton variant="primary" class="min-h-14 grow text-xl" :disabled="!ticked.length" @click="$emit('board', waiting.filter(({ ticket_id }) => ticked.includes(ticket_id)))">
        {{ $t('c.gate.party.board', { count: ticked.length }) }}
      </UiButton>
      <UiButton v-if="waiting.length > 2" @click="ticked = ticked.length ? [] : waiting.map(({ ticket_id }) => ticket_id)">{{ $t(ticked.length ? 'c.gate.party.none' : 'c.gate.party.all') }}</UiButton>
    </div>
    <ul class="divide-y divide-line px-4 py-2 sm:px-8">
      <li v-for="{ ticket, verdict, problem } in rows" :key="ticket.ticket_id">
        <component :is="party.results ? 'div' : 'label'" class="flex min-h-14 items-center gap-3 py-2">
          <input v-if="!party.results" v-model="ticked" type="checkbox" :value="ticket.ticket_id" class="size-7 shrink-0" />
          <UiSpinner v-else-if="!verdict" class="size-7 shrink-0" />
          <component :is="problem ? CircleX : CircleCheck" v-else class="size-7 shrink-0" :class="problem ? 'text-danger' : 'text-rail'" aria-hidden="true" />
          <span class="min-w-0 wrap-anywhere">
            <bdi class="block text-xl font-semibold">{{ names.get(ticket.ticket_id) || text.place(ticket) }}</bdi>
            <span class="block text-muted">{{ details(ticket) }}</span>
            <span v-if="problem" class="block font-semibold text-danger">{{ text.reason(problem) }}</span>
            <span v-else-if="ticket.place !== 'lap' && text.proof(ticket)" class="block font-medium text-warn">{{ text.proof(ticket) }}</span>
          </span>
        </component>
      </li>
    </ul>
  </div>
</template>
