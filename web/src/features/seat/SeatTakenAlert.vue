<script setup lang="ts">
// Says that a selected seat was sold and offers another. It floats, since the passenger may be anywhere on the page.
import type { SeatChoice } from '@/api/types'
import UiButton from '@/ui/UiButton.vue'
import { inject } from 'vue'
import { seatMapMode, useSeatList } from './seatText'

defineProps<{ lost: readonly SeatChoice[]; offered: readonly SeatChoice[]; classCode: string; service: string }>()
defineEmits<{ accept: []; decline: [] }>()

const mode = inject(seatMapMode, () => undefined)
const seatList = useSeatList()
</script>

<template>
  <div role="alert" class="fixed inset-x-3 top-3 z-30 mx-auto max-w-lg rounded-xl border border-stripe bg-warn-soft p-4 text-ink shadow-2xl">
    <p class="font-semibold">{{ $t('seat.lost', { mode: mode(), service, seats: seatList(lost, classCode, mode()) }, lost.length) }}</p>
    <p v-if="offered.length" class="mt-1">{{ $t('seat.offer', { seats: seatList(offered, classCode, mode()) }) }}</p>
    <div class="mt-3 flex flex-wrap gap-2">
      <UiButton v-if="offered.length" variant="primary" data-seat-offer @click="$emit('accept')">{{ $t('seat.accept', offered.length) }}</UiButton>
      <UiButton @click="$emit('decline')">{{ $t('seat.decline') }}</UiButton>
    </div>
  </div>
</template>
