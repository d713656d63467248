<script lang="ts">
export type DayOperation = 'delay' | 'platform' | 'block'
</script>

<script setup lang="ts">
import { computed, ref } from 'vue'
import { staffApi } from '@/api/staff'
import type { DepartureRun } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { placeName } from '@/i18n/placeName'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import UiProblem from '@/ui/UiProblem.vue'
import UiSelect from '@/ui/UiSelect.vue'
import UiTextField from '@/ui/UiTextField.vue'

const { operation, run } = defineProps<{ operation: DayOperation; run: DepartureRun }>()
const emit = defineEmits<{ changed: [now: DepartureRun]; close: [] }>()

// A loop line calls twice at a station, which is offered once.
const stations = computed(() => [...new Map(run.stops.map(({ station }) => [station.code, { value: station.code, text: placeName(station) }])).values()])
const from = ref(run.runs_from.code)
const to = ref(run.runs_to.code)
const minutes = ref('')
const platform = ref('')
const coach = ref('')
const seats = ref('')

const ready = computed(() => ({ delay: /^\d+$/.test(minutes.value.trim()), platform: true, block: coach.value.trim() !== '' })[operation])

function namedSeats() {
  const labels = seats.value.split(/[\s,，]+/).filter(Boolean)
  return labels.length ? labels.map((seat) => ({ coach: coach.value.trim(), seat })) : [{ coach: coach.value.trim() }]
}

const { run: save, pending, problem } = useAsyncAction(async () => {
  const id = run.departure_id
  const requests = {
    delay: () => staffApi.delayRun(id, from.value, Number(minutes.value)),
    platform: () => staffApi.setPlatform(id, from.value, platform.value.trim()),
    block: () => staffApi.blockSeats(id, 'block', { seats: namedSeats(), from: from.value, to: to.value }),
  }
  emit('changed', await requests[operation]())
})
</script>

<template>
  <UiDialog :heading="`${$t(`staff.day.${operation}`)} · ${run.service}`" @close="$emit('close')">
    <form class="space-y-4" @submit.prevent="ready && save()">
      <UiSelect v-model="from" :label="$t(operation === 'platform' ? 'staff.day.station' : 'staff.day.from')" :options="stations" />
      <UiTextField v-if="operation === 'delay'" v-model="minutes" :label="$t('staff.day.minutes')" :hint="$t('staff.day.delayHint')" :maxlength="4" />
      <UiTextField
        v-else-if="operation === 'platform'"
        v-model="platform"
        :label="$t('staff.day.platformName')"
        :hint="$t('staff.day.platformHint')"
        :maxlength="32"
      />
      <template v-else>
        <UiSelect v-model="to" :label="$t('staff.day.to')" :options="stations" />
        <UiTextField v-model="coach" :label="$t('staff.day.coach')" :maxlength="16" />
        <UiTextField v-model="seats" :label="$t('staff.day.seats')" :hint="$t('staff.day.blockHint')" />
      </template>
      <UiProblem :problem="problem" />
      <div class="flex justify-end gap-3">
        <UiButton @click="$emit('close')">{{ $t('common.back') }}</UiButton>
        <UiButton type="submit" variant="primary" :disabled="!ready" :pending="pending">{{ $t('staff.day.save') }}</UiButton>
      </div>
    </form>
  </UiDialog>
</template>
