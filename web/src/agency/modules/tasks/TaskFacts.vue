<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import DetailList from '@/console/ui/DetailList.vue'
import PageSection from '@/console/ui/PageSection.vue'
import { useAccessStore } from '@/stores/access'
import { ledgerAmount } from '../../shared/ledgerMoney'
import type { TaskDetail } from './api'
import { useTaskFormat } from './useTaskFormat'

const { task, isStaff } = defineProps<{ task: TaskDetail; isStaff: boolean }>()

const { t } = useI18n()
const access = useAccessStore()
const format = useTaskFormat()
const ifAny = (amount: string): string => (Number(amount) > 0 ? ledgerAmount(amount) : '')

const items = computed(() => [
  { label: t('a.ui.user'), value: isStaff ? task.user || t('a.tasks.deletedUser') : '' },
  { id: 'pnr', label: t('a.tasks.fields.pnr'), value: task.pnr },
  { id: 'whole', label: t('a.tasks.partOf'), value: task.part_of },
  { label: t('a.ui.office'), value: task.office },
  { id: 'terminal', label: t('a.ui.terminal'), value: task.terminal_name },
  { label: t('a.tasks.source'), value: t(`a.ui.sources.${task.source}`) },
  { label: t('a.tasks.priority'), value: t(`a.tasks.priorities.${task.priority}`) },
  { label: t(task.ended_at ? 'a.tasks.fee' : 'a.tasks.feeHeld'), value: task.parts ? '' : ledgerAmount(task.ended_at ? task.fee_paid : task.fee) },
  { label: t(task.ended_at ? 'a.tasks.farePaid' : 'a.tasks.fareHeld'), value: ifAny(task.ended_at ? task.fare_paid : task.fare_most) },
  { label: t('a.tasks.ticketCount'), value: task.tickets || '' },
  { label: t('a.tasks.submitted'), value: format.moment(task.created_at) },
  { label: t('a.tasks.deadline'), value: !task.started_at && !task.ended_at && task.deadline ? format.moment(task.deadline) : '' },
  { label: t('a.tasks.took'), value: format.between(task.created_at, task.ended_at) },
  { label: t('a.tasks.requestId'), value: task.request_id },
])
</script>

<template>
  <PageSection :heading="t('a.tasks.facts')">
    <DetailList :items="items">
      <template v-if="task.pnr" #pnr><RouterLink :to="{ path: '/tasks', query: { pnr: task.pnr } }" class="link font-mono">{{ task.pnr }}</RouterLink></template>
      <template v-if="task.part_of" #whole><RouterLink :to="`/tasks/${task.part_of}`" class="link">{{ task.part_of }}</RouterLink></template>
      <template v-if="task.terminal_name && access.may('getTerminal')" #terminal>
        <RouterLink :to="`/terminals/${task.terminal_id}`" class="link">{{ task.terminal_name }}</RouterLink>
      </template>
    </DetailList>
  </PageSection>
</template>
