<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { addDays, dayText } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import { useSettingsStore } from '@/stores/settings'
import { useFormat } from '../../composables/useFormat'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import PageSection from '../../ui/PageSection.vue'
import type { BoardDeparture, Dashboard } from './api'
import { departureLink, routeText } from './departureText'

defineProps<{ waitlist: NonNullable<Dashboard['waitlist']> }>()

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const store = useSettingsStore()

const list = computed(() => {
  if (access.may('listAnyOrders')) return { path: '/orders', query: { status: 'PAID' } }
  const today = store.settings?.today
  return { path: '/departures', query: { state: 'waitlisted', sort: '-waiting', until: today && addDays(today, 30) } }
})
const columns = computed<Column<BoardDeparture>[]>(() => [
  { id: 'service', header: t('c.dashboard.departures.train'), text: ({ service, date }) => `${service} · ${dayText(date)}` },
  { id: 'route', header: t('c.dashboard.departures.route'), text: routeText, secondary: true },
  { id: 'waiting_passengers', header: t('c.dashboard.waitlist.waiting'), numeric: true },
])
</script>

<template>
  <PageSection :heading="t('c.dashboard.waitlist.heading')" flush>
    <template v-if="waitlist.orders" #actions>
      <RouterLink :to="list" class="link">
        {{ t('c.dashboard.waitlist.total', { passengers: format.number(waitlist.passengers), orders: format.number(waitlist.orders) }) }}
      </RouterLink>
    </template>
    <p v-if="!waitlist.orders" class="px-4 py-3 text-muted">{{ t('c.dashboard.waitlist.empty') }}</p>
    <DataTable v-else-if="waitlist.departures.length" :label="t('c.dashboard.waitlist.heading')" :columns="columns" :rows="waitlist.departures" :row-key="(row) => row.departure_id" :row-link="departureLink" />
  </PageSection>
</template>
