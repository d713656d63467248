<script setup lang="ts">
import { shallowRef } from 'vue'
import { staffApi } from '@/api/staff'
import type { ServiceFailure } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import UiProblem from '@/ui/UiProblem.vue'

const failures = shallowRef<ServiceFailure[]>([])
const { problem, load } = useLoad(async () => {
  failures.value = (await staffApi.serviceFailures()).failures
})
void load()

const titles: Partial<Record<ServiceFailure['service'], string>> = { sign_on: 'staff.failures.signOn', gtfs_realtime: 'staff.failures.realtime' }
const when = (instant: string) => `${dayText(dayOf(instant))} ${clockTime(instant)}`
</script>

<template>
  <UiProblem v-if="problem" :problem="problem" :retry="load" />
  <section v-else-if="failures.length" class="card border-danger/40 p-5" :aria-label="$t('staff.failures.heading')">
    <h2 class="text-lg font-semibold">{{ $t('staff.failures.heading') }}</h2>
    <ul class="divide-y divide-line">
      <li v-for="each in failures" :key="`${each.service} ${each.operation} ${each.reason}`" class="space-y-1 py-3 last:pb-0">
        <p class="font-medium">
          {{ $t(titles[each.service] ?? `payment.methods.${each.service}`) }}
          <span class="ms-2 text-sm font-normal text-muted">
            {{ $t('staff.failures.seen', { count: each.count, time: when(each.last_at) }, each.count) }}
          </span>
        </p>
        <p class="wrap-anywhere text-danger">{{ each.operation }}: {{ each.message }}</p>
        <p>{{ $t(`staff.failures.advice.${each.reason}`) }}</p>
      </li>
    </ul>
  </section>
</template>
