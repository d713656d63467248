<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import PageSection from '@/console/ui/PageSection.vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import { useAccessStore } from '@/stores/access'
import { useLive } from '../../shared/live'
import { listOfficeTerminals, type OfficeTerminal } from './api'

const props = defineProps<{ office: string; isStaff: boolean }>()

const { t } = useI18n()
const access = useAccessStore()

const terminals = useResource((signal) => listOfficeTerminals(props.office, props.isStaff, signal))
useLive(['terminal', 'task'], terminals.reload, 3_000)

const stateOf = ({ mode, online }: OfficeTerminal): string => (mode !== 'active' ? mode : online ? 'online' : 'offline')
const columns = computed((): Column<OfficeTerminal>[] => [
  { id: 'pid', header: 'PID', sortable: true },
  { id: 'name', header: t('a.offices.name'), sortable: true },
  { id: 'group', header: t('a.offices.terminals.group'), sortable: true, secondary: true },
  { id: 'state', header: t('a.ui.status'), text: stateOf, sortable: true },
  { id: 'running', header: t('a.offices.terminals.running'), numeric: true, secondary: true },
  { id: 'waiting', header: t('a.offices.terminals.waiting'), numeric: true, secondary: true },
])
</script>

<template>
  <PageSection :heading="$t('a.offices.terminals.title')" flush>
    <template v-if="isStaff && access.may('addTerminal')" #actions>
      <LinkButton :to="{ path: '/terminals', query: { add: '1', office } }">{{ $t('a.offices.terminals.add') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="terminals">
      <DataTable
        :label="$t('a.offices.terminals.label', { office })"
        :rows="data"
        :columns="columns"
        :row-key="({ terminal_id: id }) => id"
        :row-link="({ terminal_id: id }) => (isStaff ? `/terminals/${id}` : undefined)"
        :empty-heading="$t('a.offices.terminals.empty')"
        :empty-text="$t('a.offices.terminals.emptyText')"
      >
        <template #state="{ row }">
          <StatusTag :tone="stateOf(row) === 'online' ? 'good' : 'neutral'">{{ $t(`a.offices.terminals.states.${stateOf(row)}`) }}</StatusTag>
        </template>
      </DataTable>
    </AsyncContent>
  </PageSection>
</template>
