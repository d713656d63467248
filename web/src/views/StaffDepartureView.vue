<script setup lang="ts">
import { ref } from 'vue'
import { api } from '@/api/endpoints'
import { staffApi } from '@/api/staff'
import type { DepartureRun } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { useLoadUntil } from '@/composables/useLoadUntil'
import RunChangeDialog, { type RunChange } from '@/features/staff/RunChangeDialog.vue'
import RunDay from '@/features/staff/RunDay.vue'
import RunFacts from '@/features/staff/RunFacts.vue'
import { dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { id } = defineProps<{ id: string }>()

const { data: run, problem, load } = useLoadUntil(() => staffApi.run(id), ({ settled }) => settled)
const timetable = useLoad(() => api.departure(id))
void load()
void timetable.load()

const access = useAccessStore()
const changes = (['restock', 'shorten', 'cancel'] as const satisfies readonly RunChange[]).filter((how) => access.may(`${how}Run`))
const changing = ref<RunChange>()

function changed(now: DepartureRun) {
  changing.value = undefined
  run.value = now
  void load()
}
</script>

<template>
  <div class="space-y-5">
    <button type="button" class="-ms-1 min-h-11 px-1 text-rail underline-offset-4 hover:underline" @click="$router.back()">
      ‹ {{ $t('common.back') }}
    </button>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiProblem v-else-if="timetable.problem.value" :problem="timetable.problem.value" :retry="timetable.load" />
    <UiLoading v-if="!run && !problem" :label="$t('common.loading')" :rows="1" />
    <template v-if="run">
      <h1 class="text-3xl font-semibold tracking-tight">
        {{ run.service }}
        <span v-if="timetable.data.value" class="ms-2 text-xl font-normal text-muted">{{ dayText(timetable.data.value.date, 'long') }}</span>
      </h1>
      <RunFacts :run="run" />
      <RunDay v-if="run.status === 'runs' || run.status === 'shortened'" :run="run" @changed="run = $event" />
      <div class="flex flex-wrap gap-x-6">
        <RouterLink
          v-if="access.may('getBoarding')"
          :to="{ name: 'staff-boarding', params: { id } }"
          class="flex min-h-11 items-center text-rail underline underline-offset-4"
        >
          {{ $t('staff.boarding.heading') }}
        </RouterLink>
        <RouterLink
          v-if="access.may('checkIn')"
          :to="{ name: 'staff-gate', params: { departure: id } }"
          class="flex min-h-11 items-center text-rail underline underline-offset-4"
        >
          {{ $t('staff.gate.open') }}
        </RouterLink>
      </div>
      <div v-if="timetable.data.value && (run.status === 'runs' || run.status === 'shortened')" class="flex flex-wrap gap-3">
        <UiButton v-for="how in changes" :key="how" :variant="how === 'cancel' ? 'danger' : 'plain'" @click="changing = how">
          {{ $t(`staff.change.${how}.button`) }}
        </UiButton>
      </div>
      <RunChangeDialog
        v-if="changing && timetable.data.value"
        :how="changing"
        :run="run"
        :departure="timetable.data.value"
        @changed="changed"
        @close="changing = undefined"
      />
    </template>
  </div>
</template>
