<script setup lang="ts">
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useLive } from '../../shared/live'
import { useScope } from '../../shared/useScope'
import { stateGroups } from '../tasks/filters'
import { getSummary } from './api'
import CallbackHealth from './CallbackHealth.vue'
import HourlyChart from './HourlyChart.vue'
import { tasksIn } from './links'
import LowBalances from './LowBalances.vue'
import OfficeTerminals from './OfficeTerminals.vue'
import RecentTasks from './RecentTasks.vue'
import SummaryTiles from './SummaryTiles.vue'

const { isStaff, root } = useScope('getAgencyDashboard')
// Callbacks and the passing of hours send no events.
const summary = useResource((signal) => getSummary(root, signal), { refreshMs: 30_000 })
useLive(['task', 'terminal', 'money'], summary.reload, 2_000)
</script>

<template>
  <ConsolePage>
    <template v-if="summary.data?.balance" #actions>
      <LinkButton to="/billing?own=1&recharge=1">{{ $t('a.dashboard.topUp') }}</LinkButton>
      <LinkButton to="/new-task" primary>{{ $t('a.tasks.newTask') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="summary">
      <UiNotice v-if="!isStaff && !data.balance">
        {{ $t('a.dashboard.noMember') }} <RouterLink to="/profile" class="link">{{ $t('a.dashboard.openProfile') }}</RouterLink>
      </UiNotice>
      <div v-else class="space-y-4">
        <SummaryTiles :summary="data" :is-staff="isStaff" />
        <div class="grid items-start gap-4" :class="{ 'xl:grid-cols-[minmax(0,1fr)_26rem]': data.tasks }">
          <div v-if="data.tasks" class="min-w-0 space-y-4">
            <RecentTasks v-if="data.tasks.in_review.length" :heading="$t('a.dashboard.inReview')" :rows="data.tasks.in_review" :all="tasksIn('MANUAL')" :all-text="$t('a.dashboard.all')" :is-staff="isStaff" />
            <HourlyChart :tasks="data.tasks" />
            <RecentTasks
              :heading="$t('a.dashboard.failures')"
              :rows="data.tasks.failures"
              :all="tasksIn(stateGroups.unsuccessful, data.tasks.hours[0]?.begins)"
              :all-text="$t('a.dashboard.retryFailed')"
              :empty-text="$t('a.dashboard.noFailures')"
              :is-staff="isStaff"
            />
          </div>
          <div class="min-w-0 space-y-4">
            <OfficeTerminals v-if="data.offices" :offices="data.offices" :is-staff="isStaff" />
            <LowBalances v-if="data.low_balances" :low="data.low_balances" />
            <CallbackHealth v-if="data.callbacks" :callbacks="data.callbacks" />
          </div>
        </div>
      </div>
    </AsyncContent>
  </ConsolePage>
</template>
