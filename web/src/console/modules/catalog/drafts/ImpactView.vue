<script setup lang="ts">
// What a version would do to sold tickets and waitlist requests, and what prevents its activation.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../../composables/useFormat'
import type { Column } from '../../../ui/column'
import DataTable from '../../../ui/DataTable.vue'
import StatTile from '../../../ui/StatTile.vue'
import StatusTag from '../../../ui/StatusTag.vue'
import UnreachableBookings from '../../departures/UnreachableBookings.vue'
import type { Activation, Impact } from '../types'
import UnsellableNotice from '../UnsellableNotice.vue'

type Departure = Impact['listed'][number]

const { outcome } = defineProps<{ outcome: Omit<Activation, 'version'> & { warnings?: { detail: string; detail_zh: string }[] } }>()

const { t, locale } = useI18n()
const format = useFormat()
const figures = ['retimed', 'fee_free', 'reseated', 'lost', 'waiting_lost'] as const

function changeOf(departure: Departure): string {
  if (departure.fate !== 'runs') return t(`c.catalog.impact.${departure.fate}`)
  return [
    departure.largest_shift_seconds !== 0 && t('c.catalog.impact.shift', { minutes: Math.ceil(Math.abs(departure.largest_shift_seconds) / 60) }),
    departure.new_train && t('c.catalog.impact.newTrain', { train: departure.new_train }),
    departure.stops_removed.length > 0 && t('c.catalog.impact.stopsRemoved', { stops: departure.stops_removed.join(', ') }),
    departure.stops_added.length > 0 && t('c.catalog.impact.stopsAdded', { stops: departure.stops_added.join(', ') }),
    departure.coaches_changed && t('c.catalog.impact.coaches'),
  ].filter(Boolean).join(' · ')
}

const departureNames = computed(() => new Map(outcome.impact.listed.map(({ departure_id, train, date }) => [departure_id, `${train} ${date}`])))

const columns = computed((): Column<Departure>[] => [
  { id: 'train', header: t('c.catalog.service.one') },
  { id: 'change', header: t('c.catalog.impact.change') },
  { id: 'tickets', header: t('c.catalog.impact.tickets'), numeric: true, text: ({ counts }) => counts.tickets },
  { id: 'lost', header: t('c.catalog.impact.lost'), numeric: true, secondary: true, text: ({ counts }) => counts.lost },
])
</script>

<template>
  <div class="space-y-3">
    <UnsellableNotice :unsellable="outcome.unsellable" />
    <UiNotice v-if="outcome.problems.length" tone="danger">
      <p class="font-semibold">{{ $t('c.catalog.impact.problems') }}</p>
      <p v-for="problem in outcome.problems" :key="problem.message" class="wrap-anywhere">{{ problem.message }}</p>
    </UiNotice>
    <p v-else-if="!outcome.impact.departures && !outcome.warnings?.length">{{ $t('c.catalog.impact.none') }}</p>
    <UiNotice v-for="each in outcome.warnings" :key="each.detail" tone="warn">{{ locale === 'zh' ? each.detail_zh : each.detail }}</UiNotice>
    <template v-if="outcome.impact.departures">
      <div class="grid grid-cols-2 gap-3 lg:grid-cols-5">
        <StatTile
          v-for="name in figures"
          :key="name"
          :label="$t(`c.catalog.impact.${name}`)"
          :value="format.number(outcome.impact.totals[name])"
          :tone="name.endsWith('lost') && outcome.impact.totals[name] ? 'danger' : undefined"
        />
      </div>
      <DataTable :label="$t('c.catalog.impact.title')" :columns="columns" :rows="outcome.impact.listed" class="*:max-h-96">
        <template #train="{ row }">{{ row.train }} <span class="whitespace-nowrap">{{ row.date }}</span></template>
        <template #change="{ row }">{{ changeOf(row) }} <StatusTag v-if="row.conflict" tone="danger">{{ $t('c.catalog.impact.conflict') }}</StatusTag></template>
      </DataTable>
      <p v-if="outcome.impact.departures > outcome.impact.listed.length" class="text-muted">
        {{ $t('c.catalog.notListed', { count: format.number(outcome.impact.departures - outcome.impact.listed.length) }) }}
      </p>
      <UnreachableBookings :departure-ids="[...departureNames.keys()]" :label-of="(id) => departureNames.get(id)" />
    </template>
    <UiNotice v-if="outcome.overridden.length" tone="warn">{{ $t('c.catalog.impact.overridden', { parts: outcome.overridden.join(', ') }) }}</UiNotice>
  </div>
</template>
