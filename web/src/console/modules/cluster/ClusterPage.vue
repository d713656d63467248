<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { get } from '@/api/client'
import type { Schemas } from '@/api/types'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import EmptyState from '../../ui/EmptyState.vue'
import StatTile from '../../ui/StatTile.vue'
import StatusTag from '../../ui/StatusTag.vue'

type ClusterNode = Schemas['ClusterNode']

const { t, te } = useI18n()
const format = useFormat()

const list = useList({
  refreshMs: 2000,
  load: async (_, signal) => {
    const status = await get('/admin/cluster', { signal })
    return { ...status, rows: status.nodes }
  },
})
const status = computed(() => list.page)
const count = (...roles: ClusterNode['role'][]): number => list.rows?.filter(({ role }) => roles.includes(role)).length ?? 0

const columns = computed<Column<ClusterNode>[]>(() => [
  { id: 'name', header: t('c.cluster.node') },
  { id: 'role', header: t('c.cluster.role') },
  { id: 'lag_rows', header: t('c.cluster.lag') },
  { id: 'release', header: t('c.cluster.release'), secondary: true },
  { id: 'catalog_version', header: t('c.cluster.catalog'), secondary: true },
  { id: 'seen', header: t('c.cluster.seen'), secondary: true },
])
const tones = { leader: 'good', follower: 'neutral', starting: 'warn', unfit: 'danger', lost: 'danger' } as const

// A node of a later release may report a code that has no text here.
function describe({ code, detail }: Schemas['ClusterNodeProblem']): string {
  const key = `c.cluster.problems.${code}`
  return te(key) ? t(key, { detail }) : `${code} ${detail}`
}
</script>

<template>
  <ConsolePage :description="t('c.cluster.description')">
    <EmptyState v-if="status?.mode === 'embedded'" class="card" :heading="t('c.cluster.embedded')" :text="t('c.cluster.embeddedText')" />
    <template v-else>
      <div v-if="status" class="mb-4 grid grid-cols-2 gap-3 lg:grid-cols-4">
        <StatTile :label="t('c.cluster.leader')" :value="status.leader ?? '–'">{{ t('c.cluster.epoch', { epoch: status.epoch }) }}</StatTile>
        <StatTile :label="t('c.cluster.online')" :value="`${count('leader', 'follower')} / ${status.nodes.length}`" :tone="count('follower') ? undefined : 'warn'">
          <template v-if="!count('follower')">{{ t('c.cluster.noFollower') }}</template>
        </StatTile>
        <StatTile :label="t('c.cluster.standbys')" :value="status.synchronous_standbys ?? 0" :tone="status.synchronous_standbys ? undefined : 'danger'">
          <template v-if="!status.synchronous_standbys">{{ t('c.cluster.noStandby') }}</template>
        </StatTile>
        <StatTile :label="t('c.cluster.journal')" :value="format.number(status.journal_seq ?? 0)" />
      </div>
      <DataTable :label="t('c.cluster.nodes')" :columns="columns" :list="list" :row-key="(row) => row.name">
        <template #name="{ row }">
          {{ row.name }}
          <span class="block font-mono text-sm text-muted">{{ row.address }}</span>
        </template>
        <template #role="{ row }">
          <StatusTag :tone="tones[row.role]">{{ t(`c.cluster.roles.${row.role}`) }}</StatusTag>
          <span v-for="problem in row.problems" :key="problem.code" class="mt-1 block max-w-sm text-sm whitespace-normal">{{ describe(problem) }}</span>
        </template>
        <template #seen="{ row }">{{ t('c.cluster.secondsAgo', { seconds: format.number(Math.floor(row.seen_ms_ago / 1000)) }) }}</template>
      </DataTable>
    </template>
  </ConsolePage>
</template>
