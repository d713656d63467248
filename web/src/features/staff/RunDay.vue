<script setup lang="ts">
import { computed, ref } from 'vue'
import { staffApi } from '@/api/staff'
import type { DepartureRun } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import RunDayDialog, { type DayOperation } from './RunDayDialog.vue'

// The delays, platforms, blocked seats and sales of a departure that runs, with the controls for them.
const { run } = defineProps<{ run: DepartureRun }>()
const emit = defineEmits<{ changed: [now: DepartureRun] }>()

const access = useAccessStore()
const permissions = { delay: 'delayRun', platform: 'setPlatform', block: 'blockSeats' } as const
const operations = (['delay', 'platform', 'block'] as const).filter((each) => access.may(permissions[each]))
const editing = ref<DayOperation>()
const maySwitchSales = computed(() => access.may(run.sales_closed ? 'openRunSales' : 'closeRunSales'))

function changed(now: DepartureRun) {
  editing.value = undefined
  emit('changed', now)
}
const { run: send, pending, problem } = useAsyncAction(async (request: () => Promise<DepartureRun>) => changed(await request()))

const switchSales = () => send(() => staffApi.switchSales(run.departure_id, run.sales_closed ? 'open' : 'close'))
const release = ({ coach, seats, from, to }: DepartureRun['blocked'][number]) =>
  send(() => staffApi.blockSeats(run.departure_id, 'release', { seats: seats.map((seat) => ({ coach, seat })), from: from.code, to: to.code }))
</script>

<template>
  <section class="card space-y-4 p-5">
    <h2 class="text-lg font-semibold">
      {{ $t('staff.day.heading') }}
      <span v-if="run.sales_closed" class="ms-2 rounded-full bg-warn-soft px-2.5 py-0.5 text-sm text-warn">{{ $t('journey.salesClosed') }}</span>
    </h2>
    <ol class="max-w-xl divide-y divide-line">
      <li v-for="({ station, delay_minutes, platform }, index) in run.stops" :key="index" class="grid grid-cols-3 gap-2 py-1.5 wrap-anywhere">
        <span>{{ placeName(station) }}</span>
        <span :class="delay_minutes ? 'font-medium text-warn' : 'text-muted'">
          {{ delay_minutes ? $t('journey.late', { delay: duration(delay_minutes) }) : $t('staff.day.onTime') }}
        </span>
        <span>{{ platform ? $t('journey.platform', { platform }) : '' }}</span>
      </li>
    </ol>
    <div v-if="run.blocked.length">
      <h3 class="font-semibold">{{ $t('staff.day.blocked') }}</h3>
      <ul class="divide-y divide-line">
        <li v-for="each in run.blocked" :key="`${each.coach} ${each.from.code} ${each.to.code}`" class="flex items-center justify-between gap-3 py-2">
          <div class="min-w-0">
            <p>{{ $t('staff.day.coach') }} {{ each.coach }} · {{ placeName(each.from) }} → {{ placeName(each.to) }}</p>
            <p class="text-sm text-muted">{{ each.seats.join(' ') }}</p>
          </div>
          <UiButton v-if="access.may('releaseSeats')" class="shrink-0" :disabled="pending" @click="release(each)">{{ $t('staff.day.release') }}</UiButton>
        </li>
      </ul>
    </div>
    <UiProblem :problem="problem" />
    <div v-if="operations.length || maySwitchSales" class="flex flex-wrap gap-3">
      <UiButton v-for="each in operations" :key="each" @click="editing = each">{{ $t(`staff.day.${each}`) }}</UiButton>
      <UiButton v-if="maySwitchSales" :disabled="pending" @click="switchSales">{{ $t(run.sales_closed ? 'staff.day.open' : 'staff.day.close') }}</UiButton>
    </div>
    <RunDayDialog v-if="editing" :operation="editing" :run="run" @changed="changed" @close="editing = undefined" />
  </section>
</template>
