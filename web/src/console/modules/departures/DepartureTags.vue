<script setup lang="ts">
// How a departure runs, as tags.
import StatusTag from '@/console/ui/StatusTag.vue'
import { duration } from '@/i18n/format'
import type { BoardDeparture } from './api'

defineProps<{ departure: BoardDeparture }>()
</script>

<template>
  <span class="inline-flex flex-wrap gap-1">
    <StatusTag v-if="departure.status === 'cancelled'" tone="danger">{{ $t('c.departures.board.states.cancelled') }}</StatusTag>
    <StatusTag v-else-if="departure.reported_cancelled" tone="danger">{{ $t('c.departures.reportedCancelled') }}</StatusTag>
    <template v-else>
      <StatusTag v-if="departure.phase !== 'scheduled'" :tone="departure.phase === 'under_way' ? 'good' : 'neutral'">
        {{ $t(`c.departures.phases.${departure.phase}`) }}
      </StatusTag>
      <StatusTag v-if="!departure.stop.served" tone="danger">{{ $t('c.departures.notServed') }}</StatusTag>
      <StatusTag v-if="departure.status === 'shortened'" tone="warn">{{ $t('c.departures.board.states.shortened') }}</StatusTag>
      <StatusTag v-if="departure.skipped_stops" tone="warn">{{ $t('c.departures.skipsStops', { count: departure.skipped_stops }, departure.skipped_stops) }}</StatusTag>
      <StatusTag v-if="departure.delay_minutes" tone="warn">{{ $t('journey.late', { delay: duration(departure.delay_minutes) }) }}</StatusTag>
      <StatusTag v-else-if="departure.early_minutes" tone="warn">{{ $t('journey.early', { delay: duration(departure.early_minutes) }) }}</StatusTag>
      <span v-else-if="departure.phase === 'scheduled' && departure.status === 'runs' && !departure.sales_closed && !departure.skipped_stops" class="text-base font-normal text-muted">
        {{ $t('c.departures.onTime') }}
      </span>
      <StatusTag v-if="departure.sales_closed" tone="warn">{{ $t('c.departures.board.states.sales_closed') }}</StatusTag>
    </template>
  </span>
</template>
