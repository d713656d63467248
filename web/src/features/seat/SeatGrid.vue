<script setup lang="ts">
import { computed } from 'vue'
import type { Seat, SeatMapCoach } from '@/api/types'
import { coachPlan } from './coachPlan'
import SeatButton from './SeatButton.vue'
import SeatMapFrame from './SeatMapFrame.vue'

const { coach } = defineProps<{ coach: SeatMapCoach; picked: ReadonlySet<string> }>()
defineEmits<{ toggle: [seat: Seat] }>()

const plan = computed(() => coachPlan(coach))

// On a desk the coach lies along the page; a long one gets smaller seats to fit.
const dense = computed(() => plan.value.rows.length > 18)
const size = computed(() => {
  if (plan.value.rows.length > 20) return 'md:size-[1.6rem] md:text-[0.65rem]'
  return dense.value ? 'md:size-7 md:text-xs' : 'md:size-8'
})
const lettered = computed(() => coach.seats.some(({ label }) => /[A-Z]$/.test(label)))

// Within its row a seat goes by its letter; seats numbered through the coach keep their number.
const shortLabel = ({ label }: Seat) => label.replace(/^\d+(?=[A-Z]$)/, '')
</script>

<template>
  <div class="overflow-x-auto py-1">
    <SeatMapFrame
      v-slot="{ tabStop }"
      :coach="coach"
      :picked="picked"
      class="mx-auto flex w-fit flex-col gap-1 rounded-[2rem] border-2 border-line-strong bg-paper px-2 py-6 md:flex-row md:px-4 md:py-4"
      :class="{ 'md:gap-0.5': dense }"
    >
      <div v-for="{ row, cells } in plan.rows" :key="row" role="row" class="flex gap-1 md:flex-col">
        <template v-for="(seat, column) in cells" :key="column">
          <div v-if="seat" role="gridcell">
            <SeatButton
              :seat="seat"
              :coach="coach.number"
              :picked="picked.has(seat.label)"
              :text="shortLabel(seat)"
              :tab-stop="seat.label === tabStop"
              class="size-11 rounded-t-xl rounded-b-md md:rounded-s-lg md:rounded-e-sm"
              :class="size"
              @toggle="$emit('toggle', seat)"
            />
          </div>
          <span v-else class="size-11" :class="size" />
          <span
            v-if="column === plan.aisleAfter"
            class="grid w-9 place-items-center text-xs text-muted md:h-7 md:w-auto"
            aria-hidden="true"
            >{{ lettered ? row : '' }}</span
          >
        </template>
      </div>
    </SeatMapFrame>
  </div>
</template>
