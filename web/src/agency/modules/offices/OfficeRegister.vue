<script setup lang="ts">
// All offices that the signed-in administrator looks after.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useResource } from '@/console/composables/useResource'
import { useUrlState } from '@/console/composables/useUrlState'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import DataTable from '@/console/ui/DataTable.vue'
import FilterBar from '@/console/ui/FilterBar.vue'
import FormField from '@/console/ui/FormField.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiSelect from '@/ui/UiSelect.vue'
import { useBranches } from '../../shared/branches'
import { hasRail } from '../../shared/rail'
import { listLentOffices, listOffices, type Office } from './api'
import OfficeDialog from './OfficeDialog.vue'
import OfficeStatus from './OfficeStatus.vue'

const { t } = useI18n()
const branches = useBranches()
const router = useRouter()
const access = useAccessStore()

const offices = useResource(listOffices)
const lent = useResource(async (signal) => (offices.data && access.may('grantOffice') ? listLentOffices(offices.data, signal) : []), { watch: () => offices.data })
const noFilters = { q: '', kind: '', status: '' }
const url = useUrlState({ ...noFilters, add: '' })
const filters = computed(() => ({ isFiltered: Boolean(url.q || url.kind || url.status), clearFilters: (): void => void Object.assign(url, noFilters) }))

const fold = (text: string): string => text.normalize('NFKC').trim().toLowerCase()
const matches = ({ office, name, scope, kind, open }: Office): boolean =>
  [office, name, scope, branches.nameOf(scope)].some((text) => fold(text).includes(fold(url.q))) && [kind, ''].includes(url.kind) && [open ? 'open' : 'closed', ''].includes(url.status)
const rows = computed(() => offices.data?.filter(matches) ?? [])

const optionsOf = (prefix: string, values: string[]): { value: string; text: string }[] => [
  { value: '', text: t('c.ui.all') },
  ...values.map((value) => ({ value, text: t(prefix + value) })),
]
const columns = computed((): Column<Office>[] => [
  { id: 'office', header: t('a.ui.office'), sortable: true },
  { id: 'name', header: t('a.offices.name'), sortable: true },
  { id: 'kind', header: t('a.offices.kind'), text: ({ kind }) => t(`a.ui.kinds.${kind}`), sortable: true },
  { id: 'scope', header: t('a.offices.scope'), text: ({ scope }) => branches.nameOf(scope), sortable: true, secondary: true },
  { id: 'terminals', header: t('a.offices.terminals.title'), numeric: true, sortable: true, secondary: true },
  { id: 'users', header: t('a.offices.users'), numeric: true, sortable: true, secondary: true },
  { id: 'open', header: t('a.ui.status') },
])

// It replaces this page in the history, so that Back does not open the dialog again.
const showCreated = ({ office }: Office): Promise<unknown> => router.replace(`/offices/${office}`)
</script>

<template>
  <ConsolePage :description="$t('a.offices.text')">
    <template v-if="access.may('putOffice')" #actions>
      <UiButton variant="primary" @click="url.add = '1'">{{ $t('a.offices.add') }}</UiButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="offices">
      <p v-if="lent.data?.length" class="card flex flex-wrap gap-x-4 gap-y-1 p-4">
        {{ $t('a.offices.lent') }}
        <RouterLink v-for="{ office, name } in lent.data" :key="office" :to="`/offices/${office}`" class="link">{{ office }} {{ name }}</RouterLink>
      </p>
      <FilterBar v-if="data.length > 0" :list="filters">
        <FormField v-model="url.q" :label="$t('a.offices.search')" type="search" autocomplete="off" class="col-span-2" />
        <UiSelect v-if="hasRail()" v-model="url.kind" :label="$t('a.offices.kind')" :options="optionsOf('a.ui.kinds.', ['air', 'rail'])" />
        <UiSelect v-model="url.status" :label="$t('a.ui.status')" :options="optionsOf('a.offices.states.', ['open', 'closed'])" />
      </FilterBar>
      <DataTable
        :label="$t('a.offices.title')"
        :rows="rows"
        :columns="columns"
        :row-key="({ office }) => office"
        :row-link="({ office }) => `/offices/${office}`"
        :empty-heading="$t(data.length > 0 ? 'c.ui.noMatch' : 'a.offices.empty')"
        :empty-text="data.length > 0 ? undefined : $t('a.offices.emptyText')"
      >
        <template #open="{ row }"><OfficeStatus :open="row.open" /></template>
      </DataTable>
      <OfficeDialog v-if="url.add && access.may('putOffice')" :taken="data.map(({ office }) => office)" @saved="showCreated" @close="url.add = ''" />
    </AsyncContent>
  </ConsolePage>
</template>
