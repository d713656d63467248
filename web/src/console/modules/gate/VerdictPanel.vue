<script setup lang="ts">
// The last scan's verdict, to be read at arm's length. Its colours are the same in dark mode.
import { computed } from 'vue'
import { CircleCheck, CircleHelp, CircleX, ScanLine, WifiOff } from '@lucide/vue'
import UiSpinner from '@/ui/UiSpinner.vue'
import type { BoardingTicket } from './api'
import PartyPanel from './PartyPanel.vue'
import type { Scan } from './useGate'
import { useGateText } from './useGateText'

const { scan } = defineProps<{ scan?: Scan; nameOf?: (ticket: BoardingTicket) => string | undefined }>()
defineEmits<{ admit: []; board: [tickets: BoardingTicket[]] }>()

const text = useGateText()
const verdict = computed(() => scan?.verdict)
const ticket = computed(() => (verdict.value && 'ticket' in verdict.value ? verdict.value.ticket : undefined))
const looks = {
  admit: { icon: CircleCheck, colours: 'bg-[#12683f] text-[#fff]' },
  refuse: { icon: CircleX, colours: 'bg-[#b3261e] text-[#fff]' },
  check: { icon: CircleHelp, colours: 'bg-[#f5c242] text-[#1b2420]' },
  unchecked: { icon: WifiOff, colours: 'bg-[#48524d] text-[#fff]' },
}
</script>

<template>
  <div role="status" aria-live="assertive" :data-verdict="verdict?.kind" :data-scan="scan?.number" class="grid min-h-56 sm:min-h-80">
    <div v-if="!verdict" class="card flex flex-col items-center justify-center gap-3 p-6 text-center text-xl text-muted">
      <UiSpinner v-if="scan" class="size-12 text-rail" />
      <ScanLine v-else class="size-12" aria-hidden="true" />
      {{ $t(scan ? 'c.gate.checking' : 'c.gate.ready') }}
    </div>
    <PartyPanel v-else-if="verdict.kind === 'party'" :key="`party ${scan?.number}`" :party="verdict" :name-of="nameOf" @board="$emit('board', $event)" />
    <div v-else :key="scan?.number" class="flex flex-col overflow-hidden rounded-[10px]" :class="looks[verdict.kind].colours">
      <div class="grow space-y-2 p-4 text-xl sm:p-8 sm:text-3xl">
        <p class="flex flex-wrap items-center gap-x-3 text-4xl font-bold sm:text-7xl">
          <component :is="looks[verdict.kind].icon" class="size-[1em] shrink-0" aria-hidden="true" />
          {{ $t(`c.gate.verdicts.${verdict.kind}`) }}
          <span v-if="verdict.kind === 'admit' && verdict.offline" class="rounded-full border px-3 text-lg font-medium">{{ $t('c.gate.offline') }}</span>
        </p>
        <p v-if="verdict.kind === 'refuse' || verdict.kind === 'unchecked'" class="text-2xl font-semibold sm:text-4xl">{{ text.reason(verdict.problem) }}</p>
        <p v-if="verdict.kind === 'refuse' && verdict.seenAt">{{ $t('c.gate.scannedHere', { time: text.time(verdict.seenAt) }) }}</p>
        <p v-if="verdict.kind === 'refuse' && verdict.listedAt">{{ $t('c.gate.asListed', { time: text.time(verdict.listedAt) }) }}</p>
        <p v-if="verdict.kind === 'check'" class="font-semibold">
          {{ verdict.listedAt ? $t('c.gate.notListed', { time: text.time(verdict.listedAt) }) : $t('c.gate.noList') }}
        </p>
        <template v-if="ticket">
          <p :class="{ 'text-3xl font-semibold sm:text-5xl': verdict.kind === 'admit' }">{{ text.place(ticket) }}</p>
          <p>{{ text.train(ticket) }}</p>
          <p>{{ text.route(ticket) }}</p>
          <p>{{ [text.className(ticket), text.passenger(ticket), text.fare(ticket)].filter(Boolean).join(' · ') }}</p>
        </template>
        <button v-if="verdict.kind === 'check'" type="button" class="mt-2 min-h-14 rounded-[9px] bg-[#1b2420] px-6 text-xl font-semibold text-[#fff]" @click="$emit('admit')">
          {{ $t('c.gate.admitAnyway') }}
        </button>
      </div>
      <template v-if="verdict.kind === 'admit'">
        <p v-if="verdict.ticket.test" class="bg-[#b3261e] px-4 py-3 text-xl font-semibold sm:px-8 sm:text-2xl">{{ $t('ticket.test') }}</p>
        <p v-if="verdict.ticket.extras" class="bg-[#1b2420] px-4 py-3 text-2xl font-semibold sm:px-8 sm:text-4xl">{{ text.extras(verdict.ticket) }}</p>
        <p v-if="text.proof(verdict.ticket)" class="bg-[#f5c242] px-4 py-3 text-xl font-semibold text-[#1b2420] sm:px-8 sm:text-2xl">
          {{ text.proof(verdict.ticket) }}
        </p>
      </template>
    </div>
  </div>
</template>
