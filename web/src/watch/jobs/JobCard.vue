<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { dayText, instantText } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import LogText from '../log/LogText.vue'
import type { Account, Job, JobOrder } from '../types'
import LocalTime from '../ui/LocalTime.vue'
import StatusBadge from '../ui/StatusBadge.vue'
import JobActions from './JobActions.vue'
import { classCodes } from './jobForm'
import JobOrders from './JobOrders.vue'
import { currentLine, jobStatus } from './jobStatus'
import { stationOf } from './stations'

const { job, order, accounts } = defineProps<{ job: Job; order?: JobOrder; accounts: Account[] }>()
const { t } = useI18n()

const lastLine = computed(() => currentLine(job, order))
const status = computed(() => jobStatus(job, order, accounts))

const details = computed(() => {
  const { dates, trains = [], leaves_from: from, leaves_until: until, arrives_by: arrival, only_tell, dry, begins } = job.wish
  return [
    dates.map((day) => dayText(day)),
    classCodes(job).map((code) => t(`w.job.class.${code}`)),
    job.people,
    trains,
    from || until ? [`${from ?? '00:00'}–${until ?? '24:00'}`] : [],
    arrival ? [t('w.jobs.arrivingBy', { time: arrival })] : [],
    only_tell ? [t('w.job.flag.only_tell')] : dry ? [t('w.job.flag.dry')] : [],
    begins && job.state === 'looking' ? [t('w.jobs.saleOpens', { time: instantText(begins, 'Asia/Shanghai') })] : [],
  ].filter((list) => list.length).map((list) => list.join(t('w.app.listSeparator'))).join(' · ')
})
</script>

<template>
  <li class="card space-y-3 p-5">
    <div class="flex items-start justify-between gap-3">
      <h2 class="min-w-0 pt-0.5 font-medium text-muted wrap-anywhere">{{ job.name }}</h2>
      <StatusBadge :tone="status[1]">{{ $t(`w.jobs.status.${status[0]}`) }}</StatusBadge>
    </div>
    <div class="-mt-2 wrap-anywhere">
      <p v-for="(way, index) in job.wish.ways" :key="index" class="text-xl font-semibold">
        <span class="inline-block">{{ placeName(stationOf(way.from)) }}</span> → <span class="inline-block">{{ placeName(stationOf(way.to)) }}</span>
      </p>
      <p v-if="job.state !== 'ordered' || job.is_upgrading || !order?.orders.length" class="mt-1 text-muted">{{ details }}</p>
    </div>
    <p v-if="job.left.length" class="font-medium text-warn">{{ $t('w.jobs.left', { names: job.left.join($t('w.app.listSeparator')) }) }}</p>
    <p v-if="job.gone.length">{{ $t('w.jobs.gone', { names: job.gone.join($t('w.app.listSeparator')) }) }}</p>
    <p v-if="lastLine" class="text-[0.95rem]">
      <LocalTime :at="lastLine.at" class="me-2 text-muted" />
      <LogText :line="lastLine" />
    </p>
    <JobOrders :job="job" :order="order" />
    <JobActions :job="job" />
  </li>
</template>
