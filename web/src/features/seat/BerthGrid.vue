<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Seat, SeatMapCoach } from '@/api/types'
import { compartments } from './coachPlan'
import SeatButton from './SeatButton.vue'
import SeatMapFrame from './SeatMapFrame.vue'

const { coach } = defineProps<{ coach: SeatMapCoach; picked: ReadonlySet<string> }>()
defineEmits<{ toggle: [seat: Seat] }>()

const { t, te } = useI18n()
const plan = computed(() => compartments(coach))

function shortLabel({ label, position }: Seat) {
  const level = `seat.short.${position}`
  return `${label.replace(/[LMU]$/, '')} ${te(level) ? t(level) : ''}`
}
</script>

<template>
  <SeatMapFrame v-slot="{ tabStop }" :coach="coach" :picked="picked" class="grid grid-cols-[repeat(auto-fill,minmax(9.5rem,1fr))] gap-3">
    <div v-for="{ row, sides } in plan" :key="row" role="row" class="rounded-xl border-2 border-line-strong bg-paper p-2">
      <p role="rowheader" class="mb-1 text-center text-xs text-muted">{{ $t('seat.compartment', { n: row }) }}</p>
      <div class="flex gap-3">
        <div v-for="(side, index) in sides" :key="index" class="flex flex-1 flex-col gap-1">
          <div v-for="berth in side" :key="berth.label" role="gridcell">
            <SeatButton
              :seat="berth"
              :coach="coach.number"
              :picked="picked.has(berth.label)"
              :text="shortLabel(berth)"
              :tab-stop="berth.label === tabStop"
              class="h-11 w-full rounded-md"
              @toggle="$emit('toggle', berth)"
            />
          </div>
        </div>
      </div>
    </div>
  </SeatMapFrame>
</template>
