<script setup lang="ts">
// Those whom the departure can no longer carry. Those on board come first.
import { computed } from 'vue'
import { placeName } from '@/i18n/placeName'
import PageSection from '../../ui/PageSection.vue'
import StatusTag from '../../ui/StatusTag.vue'
import type { DriverDeparture } from '../gate/api'
import { useGateText } from '../gate/useGateText'

const { passengers = [] } = defineProps<{ passengers?: DriverDeparture['displaced'] }>()

const text = useGateText()
const rows = computed(() => [...passengers].sort((a, b) => Number(b.checked_in) - Number(a.checked_in)))
</script>

<template>
  <PageSection v-if="rows.length" :heading="$t('c.driver.displaced.title', { count: rows.length })" flush>
    <ul class="divide-y divide-line">
      <li v-for="(row, index) in rows" :key="index" class="space-y-1 px-4 py-3">
        <p class="text-lg font-semibold wrap-anywhere"><bdi>{{ row.name || $t('c.counter.noName') }}</bdi></p>
        <p class="text-muted">{{ text.route(row) }} · <span class="font-mono whitespace-nowrap">{{ row.reference }}</span></p>
        <p v-if="row.moved_to" class="font-medium">
          {{ $t('c.driver.displaced.movedTo', { service: row.moved_to.service, stop: placeName(row.moved_to.from), time: text.time(row.moved_to.departs_at) }) }}
        </p>
        <p class="flex flex-wrap gap-2">
          <StatusTag v-if="row.checked_in" tone="warn">{{ $t('c.driver.states.checked_in') }}</StatusTag>
          <StatusTag>{{ $t(`c.driver.displaced.${row.moved ? 'moved' : row.kept ? 'kept' : 'refunded'}`) }}</StatusTag>
        </p>
      </li>
    </ul>
  </PageSection>
</template>
