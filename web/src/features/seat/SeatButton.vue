<script setup lang="ts">
import { computed, inject } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Seat } from '@/api/types'
import { extraIcons } from '@/features/product/extraIcons'
import { nameOf } from '@/i18n/serverTexts'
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
    status: t(picked ? 'seat.selected' : taken.value ? 'seat.taken' : seat.kept_for ? 'seat.keptFor' : 'seat.free', { extra: seat.kept_for && nameOf(seat.kept_for) }),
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
    <component :is="extraIcons[seat.kept_for.category]" v-else-if="seat.kept_for" class="size-5" aria-hidden="true" />
    <template v-else>{{ text }}</template>
  </button>
</template>
