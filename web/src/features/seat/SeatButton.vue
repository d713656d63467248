<script setup lang="ts">
import { computed, inject } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Seat } from '@/api/types'
import { isBerth } from './coachPlan'
import { seatKey, seatMapMode } from './seatText'

const { seat, coach, picked, text } = defineProps<{ seat: Seat; coach: string; picked: boolean; text: string; tabStop: boolean }>()
defineEmits<{ toggle: [] }>()

const { t } = useI18n()
const mode = inject(seatMapMode, () => undefined)
// A taken seat stays focusable, so that the arrow keys move one seat at a time.
const taken = computed(() => seat.status === 'taken')
const name = computed(() =>
  t(seatKey(isBerth(seat) ? 'berthName' : 'name', coach, mode()), {
    mode: mode(),
    coach,
    // The name must contain the visible text, for voice control.
    seat: isBerth(seat) ? text : seat.label,
    position: t(`seat.position.${seat.position}`),
    status: t(picked ? 'seat.selected' : taken.value ? 'seat.taken' : 'seat.free'),
  }),
)
</script>

<template>
  <button
    type="button"
    :data-seat="seat.label"
    :tabindex="tabStop ? 0 : -1"
    :aria-disabled="taken || undefined"
    :aria-pressed="picked"
    :aria-label="name"
    class="grid place-items-center border text-sm transition-colors focus-visible:relative"
    :class="
      picked
        ? 'border-rail bg-rail font-semibold text-white'
        : taken
          ? 'cursor-not-allowed border-line bg-line/60 text-muted'
          : 'border-rail/70 bg-white text-rail-deep hover:bg-rail-soft'
    "
    @click="taken || $emit('toggle')"
  >
    <span v-if="taken" aria-hidden="true">×</span>
    <template v-else>{{ text }}</template>
  </button>
</template>
