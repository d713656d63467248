<script setup lang="ts">
import { useClassName } from '@/composables/useClassName'
import { useProblemText } from '@/composables/useProblemText'
import { usePlaceText } from '@/features/ticket/placeText'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiSpinner from '@/ui/UiSpinner.vue'
import type { Scan } from './useGate'

// To be read at arm's length while people walk by.
defineProps<{ scan: Scan }>()

const className = useClassName()
const placeText = usePlaceText()
const problemText = useProblemText()
</script>

<template>
  <section v-if="scan.ticket" role="status" class="overflow-hidden rounded-2xl bg-rail text-white">
    <div class="space-y-2 p-6 sm:p-8">
      <p class="text-xl">✓ {{ $t('staff.gate.good') }}</p>
      <p class="text-4xl font-semibold sm:text-6xl">{{ placeText(scan.ticket) }}</p>
      <!-- The same train goes each day: staff compares. -->
      <p class="text-2xl font-semibold">
        {{ scan.ticket.service }}
        <template v-if="scan.ticket.departs_at"> · {{ dayText(dayOf(scan.ticket.departs_at)) }} {{ clockTime(scan.ticket.departs_at) }}</template>
      </p>
      <p class="text-2xl">{{ className(scan.ticket) }}</p>
      <p v-if="scan.ticket.from && scan.ticket.to" class="text-2xl">
        {{ placeName(scan.ticket.from) }} → {{ placeName(scan.ticket.to) }}
      </p>
      <p v-if="scan.ticket.passenger_type === 'adult'" class="text-2xl">{{ $t('passenger.types.adult') }}</p>
    </div>
    <p v-if="scan.ticket.test" class="bg-danger px-6 py-4 text-2xl font-semibold sm:px-8">{{ $t('ticket.test') }}</p>
    <p v-if="scan.ticket.passenger_type !== 'adult'" class="bg-stripe px-6 py-4 text-2xl font-semibold text-ink sm:px-8">
      {{ $t('staff.gate.reduced', { type: $t(`passenger.types.${scan.ticket.passenger_type}`) }) }}
    </p>
  </section>
  <section v-else-if="scan.problem" role="alert" class="space-y-2 rounded-2xl bg-danger p-6 text-white sm:p-8">
    <p class="text-xl">✕ {{ $t('staff.gate.bad') }}</p>
    <p class="text-4xl font-semibold sm:text-5xl">{{ problemText(scan.problem) }}</p>
  </section>
  <section v-else role="status" :aria-label="$t('common.loading')" class="card grid min-h-48 place-items-center">
    <UiSpinner class="size-12 text-rail" />
  </section>
</template>
