<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useFormat } from '@/console/composables/useFormat'
import StatTile from '@/console/ui/StatTile.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { stateGroups } from '../tasks/filters'
import { useTaskFormat } from '../tasks/useTaskFormat'
import type { Summary } from './api'
import { tasksIn } from './links'

const { summary } = defineProps<{ summary: Summary; isStaff: boolean }>()

const { t } = useI18n()
const format = useFormat()
const { duration } = useTaskFormat()
const tasks = computed(() => summary.tasks)
const terminals = computed(() => (summary.offices ?? []).reduce((sum, each) => ({ online: sum.online + each.online, all: sum.all + each.terminals }), { online: 0, all: 0 }))
</script>

<template>
  <div class="grid grid-cols-2 gap-4 *:first:nth-last-[odd]:col-span-2 md:grid-cols-3 md:has-[>:nth-child(7)]:grid-cols-4">
    <StatTile v-if="summary.balance" :label="t('a.dashboard.balance')" :value="ledgerAmount(summary.balance.balance)" to="/billing?own=1" :tone="summary.balance.low ? 'warn' : undefined">
      {{ summary.balance.low ? t('a.dashboard.low') : t('a.dashboard.held', { amount: ledgerAmount(summary.balance.held) }) }}
    </StatTile>
    <template v-if="tasks">
      <StatTile :label="t('a.dashboard.doneToday')" :value="format.number(tasks.today.DONE)" :to="tasksIn('DONE', tasks.today_begins)">
        {{ t('a.dashboard.running', { count: format.number(tasks.open.RUNNING) }) }}
      </StatTile>
      <StatTile :label="t('a.dashboard.successRate')" :value="tasks.success_rate === null ? '–' : format.percent(tasks.success_rate)" :to="tasksIn(stateGroups.unsuccessful, tasks.today_begins)">
        {{ t('a.dashboard.failedCount', { count: format.number(tasks.today.FAILED + tasks.today.EXPIRED) }) }}
      </StatTile>
      <StatTile :label="t('a.dashboard.p95')" :value="tasks.latency ? duration(tasks.latency.p95_ms) : '–'" :to="tasksIn('DONE', tasks.hours[0]?.begins)">
        {{ tasks.latency ? t('a.dashboard.sample', { count: tasks.latency.tasks }) : t('a.dashboard.noSample') }}
      </StatTile>
      <StatTile :label="t('a.dashboard.queued')" :value="format.number(tasks.queued)" :to="tasksIn(stateGroups.queued)">
        {{ t('a.dashboard.unassigned', { count: format.number(tasks.open.PENDING) }) }}
      </StatTile>
      <StatTile :label="t('a.ui.states.MANUAL')" :value="format.number(tasks.open.MANUAL)" :to="tasksIn('MANUAL')" :tone="tasks.open.MANUAL ? 'warn' : undefined">
        {{ t('a.dashboard.verifying', { count: format.number(tasks.open.UNCERTAIN) }) }}
      </StatTile>
    </template>
    <StatTile
      v-if="summary.offices"
      :label="t('a.dashboard.online')"
      :value="`${terminals.online} / ${terminals.all}`"
      :to="isStaff ? '/terminals' : undefined"
      :tone="terminals.all && !terminals.online ? 'danger' : undefined"
    />
  </div>
</template>
