<script setup lang="ts">
import type { DepartureRun } from '@/api/types'
import { placeName } from '@/i18n/placeName'
import UiSpinner from '@/ui/UiSpinner.vue'

defineProps<{ run: DepartureRun }>()
</script>

<template>
  <section class="card p-5">
    <dl class="grid grid-cols-2 gap-x-6 gap-y-4 sm:grid-cols-3">
      <div>
        <dt class="text-sm text-muted">{{ $t('staff.run.status') }}</dt>
        <dd class="text-lg font-semibold" :class="{ 'text-danger': run.status === 'cancelled', 'text-warn': run.status === 'shortened' }">
          {{ $t(`staff.run.statuses.${run.status}`) }}
        </dd>
      </div>
      <div v-if="run.status !== 'cancelled'">
        <dt class="text-sm text-muted">{{ $t('staff.run.between') }}</dt>
        <dd class="text-lg break-keep">{{ placeName(run.runs_from) }} → {{ placeName(run.runs_to) }}</dd>
      </div>
      <div>
        <dt class="text-sm text-muted">{{ $t('staff.run.formation') }}</dt>
        <dd class="text-lg">{{ run.formation }}</dd>
      </div>
      <div>
        <dt class="text-sm text-muted">{{ $t('staff.run.tickets') }}</dt>
        <dd class="text-lg">{{ run.tickets }}</dd>
      </div>
      <div>
        <dt class="text-sm text-muted">{{ $t('staff.run.waiting') }}</dt>
        <dd class="text-lg">{{ run.waiting }}</dd>
      </div>
      <div>
        <dt class="text-sm text-muted">{{ $t('staff.run.passengers') }}</dt>
        <dd class="flex items-center gap-2 text-lg" role="status">
          <UiSpinner v-if="!run.settled" class="text-rail" />
          {{ $t(run.settled ? 'staff.run.settled' : 'staff.run.settling') }}
        </dd>
      </div>
    </dl>
  </section>
</template>
