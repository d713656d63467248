<script setup lang="ts">
import { computed, ref } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import AccessTabs from './AccessTabs.vue'
import { accessApi, type Grant } from './api'
import GrantDialog from './GrantDialog.vue'
import { roleTitle } from './names'
import { revokeGrant } from './revokeGrant'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const granting = ref(false)

const staff = useResource(async (signal) => {
  const [{ grants }, known] = await Promise.all([accessApi.grants(signal), access.may('listRoles') ? accessApi.roles(signal) : undefined])
  return { grants, roles: known?.roles ?? [] }
})

function roleOf({ role }: Grant) {
  const known = staff.data?.roles.find(({ name }) => name === role)
  return known ? roleTitle(known) : role
}
const columns = computed<Column<Grant>[]>(() => [
  { id: 'username', header: t('c.access.staff.user'), sortable: true },
  { id: 'role', header: t('c.access.staff.role'), text: roleOf, sortable: true },
  { id: 'scope', header: t('c.access.staff.scope'), text: ({ scope }) => (scope === '/' ? t('c.access.staff.everywhere') : scope), sortable: true, secondary: true },
  { id: 'until', header: t('c.access.staff.until'), text: ({ until }) => (until ? format.dateTime(until) : t('c.access.staff.permanent')), secondary: true },
  ...(access.may('takeRole') ? [{ id: 'actions', header: t('c.ui.actions') }] : []),
])

const changed = () => Promise.all([access.refresh(), staff.reload()])

function granted() {
  granting.value = false
  toast(t('c.access.staff.granted'))
  void changed()
}

async function revoke(grant: Grant) {
  if (await revokeGrant(grant, roleOf(grant))) await changed()
}
</script>

<template>
  <ConsolePage :description="t('c.access.staff.description')">
    <template v-if="staff.data?.roles.length && access.may('giveRole')" #actions>
      <UiButton variant="primary" @click="granting = true">{{ t('c.access.staff.grant') }}</UiButton>
    </template>
    <AccessTabs />
    <AsyncContent v-slot="{ data }" :of="staff">
      <DataTable :label="t('c.access.staff.title')" :columns="columns" :rows="data.grants" :row-key="(row) => row.grant_id" :empty-heading="t('c.access.staff.empty')">
        <template #role="{ row }">
          {{ roleOf(row) }}
          <span v-if="row.scope !== '/'" class="block text-sm text-muted sm:hidden">{{ row.scope }}</span>
          <span v-if="row.until" class="block text-sm text-muted sm:hidden">{{ t('c.access.staff.until') }} {{ format.dateTime(row.until) }}</span>
        </template>
        <template #actions="{ row }">
          <UiButton variant="quiet" class="-my-2 -ms-4" :aria-label="`${t('c.access.staff.revoke')}: ${row.username}, ${roleOf(row)}`" @click="revoke(row)">
            {{ t('c.access.staff.revoke') }}
          </UiButton>
        </template>
      </DataTable>
      <GrantDialog v-if="granting" :roles="data.roles" @done="granted" @close="granting = false" />
    </AsyncContent>
  </ConsolePage>
</template>
