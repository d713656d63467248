<script setup lang="ts">
// The bookings that the news of a disruption has not reached, until somebody has called them.
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { toast } from '@/console/composables/toast'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { serviceTitle } from '@/features/journey/serviceTitle'
import { clockTime, dayOf, dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { departureLink, routeText } from '../dashboard/departureText'
import { departuresApi, type BoardDeparture, type PassengerCall } from './api'
import DepartureTags from './DepartureTags.vue'
import OrderLink from './OrderLink.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const found = useResource((signal) => departuresApi.calls(signal))

function heading(departure: BoardDeparture): string {
  const at = departure.origin.departs_at ?? ''
  return `${serviceTitle(departure)} · ${dayText(dayOf(at))} ${clockTime(at)}`
}

const { run: markAsTold, pending, problem } = useAsyncAction(async ({ call_id, reference }: PassengerCall) => {
  await departuresApi.endCall(call_id)
  toast(t('c.departures.calls.marked', { reference }))
  await found.reload()
})
</script>

<template>
  <ConsolePage :description="t('c.departures.calls.description')">
    <UiProblem :problem="problem" />
    <AsyncContent v-slot="{ data }" :of="found" :empty="found.data?.departures.length === 0" :empty-heading="t('c.departures.calls.empty')">
      <PageSection v-for="{ departure, calls } in data.departures" :key="departure.departure_id" :heading="heading(departure)" :description="routeText(departure)">
        <template #actions>
          <DepartureTags v-if="departure.status !== 'runs' || departure.delay_minutes" :departure="departure" />
          <RouterLink v-if="departureLink(departure)" :to="departureLink(departure) ?? ''" class="link">{{ t('c.departures.calls.open') }}</RouterLink>
        </template>
        <ul class="divide-y divide-line">
          <li v-for="call in calls" :key="call.call_id" class="flex items-center justify-between gap-3 py-2">
            <div class="min-w-0">
              <p>
                <a v-if="call.phone" :href="`tel:${call.phone}`" class="link font-semibold">{{ call.phone }}</a>
                <template v-else>{{ t('c.departures.unreachable.noPhone') }}</template>
                · <OrderLink :order="call" /> · {{ t(`c.system.emails.kinds.${call.news}`) }}
              </p>
              <p class="text-sm text-muted">{{ format.dateTime(call.written_at) }} · {{ t(`c.departures.unreachable.reasons.${call.reason}`) }}</p>
            </div>
            <UiButton v-if="access.may('endPassengerCall')" class="shrink-0" :disabled="pending" @click="markAsTold(call)">{{ t('c.departures.calls.mark') }}</UiButton>
          </li>
        </ul>
      </PageSection>
      <UiNotice v-if="data.truncated">{{ t('c.departures.calls.truncated') }}</UiNotice>
    </AsyncContent>
  </ConsolePage>
</template>
