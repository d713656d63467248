<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import ConsolePage from '../../ui/ConsolePage.vue'
import UnsellableNotice from '../catalog/UnsellableNotice.vue'
import { dashboardApi } from './api'
import AttentionList from './AttentionList.vue'
import ClockNotice from './ClockNotice.vue'
import HealthList from './HealthList.vue'
import NextDepartures from './NextDepartures.vue'
import SalesChart from './SalesChart.vue'
import SalesTiles from './SalesTiles.vue'
import WaitlistDemand from './WaitlistDemand.vue'

const { t } = useI18n()
const format = useFormat()
const dashboard = useResource((signal) => dashboardApi.read(signal), { refreshMs: 5000 })

const hasMain = computed(() => Boolean(dashboard.data?.sales ?? dashboard.data?.departures))
const hasFailures = computed(() => (['passenger_calls', 'payments', 'refunds', 'emails', 'providers'] as const).some((part) => dashboard.data?.[part]))
const hasSide = computed(() => hasFailures.value || Boolean(dashboard.data?.health ?? dashboard.data?.waitlist))
</script>

<template>
  <ConsolePage>
    <template v-if="dashboard.data" #tags>
      <span class="text-sm text-muted">{{ t('c.dashboard.updated', { time: format.time(dashboard.data.as_of) }) }}</span>
    </template>
    <AsyncContent v-slot="{ data }" :of="dashboard" :empty="!hasMain && !hasSide" :empty-heading="t('c.dashboard.empty')">
      <ClockNotice v-if="data.health" :clock="data.health.clock" @confirmed="dashboard.reload" />
      <UiNotice v-if="!data.up_to_date" tone="warn">{{ t('c.ui.notUpToDate') }}</UiNotice>
      <UnsellableNotice v-if="data.unsellable" :unsellable="data.unsellable" />
      <SalesTiles v-if="data.sales" :sales="data.sales" />
      <div class="grid items-start gap-4" :class="{ 'xl:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]': hasMain }">
        <div v-if="hasMain" class="min-w-0 space-y-4">
          <SalesChart v-if="data.sales" :sales="data.sales" :as-of="data.as_of" />
          <NextDepartures v-if="data.departures" :departures="data.departures" :load-permille="data.load_permille ?? undefined" :as-of="data.as_of" />
        </div>
        <div class="grid min-w-0 items-start gap-4" :class="{ 'lg:grid-cols-2': !hasMain }">
          <AttentionList v-if="hasFailures" :dashboard="data" />
          <WaitlistDemand v-if="data.waitlist" :waitlist="data.waitlist" />
          <HealthList v-if="data.health" :checks="data.health.checks" />
        </div>
      </div>
    </AsyncContent>
  </ConsolePage>
</template>
