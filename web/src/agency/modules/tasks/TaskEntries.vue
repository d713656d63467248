<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import PageSection from '@/console/ui/PageSection.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import type { TaskDetail } from './api'
import { useTaskFormat } from './useTaskFormat'

type Entry = NonNullable<TaskDetail['entries']>[number]

defineProps<{ entries: Entry[] }>()

const { t } = useI18n()
const format = useTaskFormat()

function kindOf({ from, to }: Entry): string {
  if (to === 'held') return 'held'
  if (to === 'cash') return from === 'held' ? 'released' : 'refunded'
  return to === 'fares' ? 'fare' : to === 'revenue' ? 'fee' : 'adjusted'
}
</script>

<template>
  <PageSection :heading="t('a.tasks.entries.heading')">
    <ul class="space-y-2">
      <li v-for="entry in entries" :key="entry.id" class="flex justify-between gap-3">
        <span>
          {{ t(`a.tasks.entries.${kindOf(entry)}`) }}
          <span class="block text-sm text-muted">{{ format.moment(entry.at) }} · #{{ entry.id }}</span>
        </span>
        <span class="font-medium">{{ ledgerAmount(entry.amount) }}</span>
      </li>
    </ul>
  </PageSection>
</template>
