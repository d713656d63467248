<script setup lang="ts">
// The roles with their holders.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { X } from '@lucide/vue'
import { confirmAction } from '@/console/composables/confirm'
import { useFormat } from '@/console/composables/useFormat'
import { accessApi, type Grant, type Role } from '@/console/modules/access/api'
import { roleTitle } from '@/console/modules/access/names'
import { revokeGrant } from '@/console/modules/access/revokeGrant'
import ActionMenu from '@/console/ui/ActionMenu.vue'
import type { Column } from '@/console/ui/column'
import DataTable from '@/console/ui/DataTable.vue'
import { useAccessStore } from '@/stores/access'
import { useBranches } from '../../shared/branches'

const { grants } = defineProps<{ roles: Role[]; grants: readonly Grant[] }>()
const emit = defineEmits<{ edit: [{ role?: Role; copyOf?: Role }]; grant: [Role]; changed: [] }>()

const { t } = useI18n()
const branches = useBranches()
const access = useAccessStore()
const format = useFormat()

const columns = computed<Column<Role>[]>(() => [
  { id: 'title', header: t('c.access.staff.role'), text: roleTitle },
  { id: 'type', header: t('c.access.roles.type'), text: ({ standard }) => t(standard ? 'c.access.roles.builtIn' : 'c.access.roles.custom'), secondary: true },
  { id: 'holders', header: t('a.roles.holders') },
  ...(['giveRole', 'putRole', 'deleteRole'].some(access.may) ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])
const holdersOf = ({ name }: Role): Grant[] => grants.filter(({ role }) => role === name)

async function revoke(grant: Grant, role: Role): Promise<void> {
  if (await revokeGrant(grant, roleTitle(role))) emit('changed')
}

async function remove(role: Role): Promise<void> {
  const action = t('c.ui.delete')
  const text = t('c.access.roles.deleteText', { role: roleTitle(role) })
  if (await confirmAction({ heading: action, text, action, danger: true, run: () => accessApi.deleteRole(role.name) })) emit('changed')
}

const actionsOf = (role: Role) => [
  access.may('giveRole') && { text: t('c.access.staff.grant'), run: () => emit('grant', role) },
  !role.standard && access.may('putRole') && { text: t('c.ui.edit'), run: () => emit('edit', { role }) },
  access.may('putRole') && { text: t('c.access.roles.copy'), run: () => emit('edit', { copyOf: role }) },
  !role.standard && access.may('deleteRole') && { text: t('c.ui.delete'), run: () => remove(role), danger: true },
]
</script>

<template>
  <DataTable :label="t('c.access.roles.title')" :columns="columns" :rows="roles" :row-key="(row) => row.name">
    <template #title="{ row }"><span class="block min-w-16 font-medium">{{ roleTitle(row) }}</span></template>
    <template #holders="{ row }">
      <ul v-if="holdersOf(row).length" class="flex flex-wrap gap-1.5">
        <li v-for="grant in holdersOf(row)" :key="grant.grant_id" class="flex items-center rounded-lg border border-line px-2 text-sm">
          <span class="py-0.5 wrap-anywhere">
            {{ grant.username }} <span class="text-muted">{{ branches.nameOf(grant.scope) }} {{ grant.until && t('a.users.until', { time: format.dateTime(grant.until) }) }}</span>
          </span>
          <button
            v-if="access.may('takeRole')"
            type="button"
            class="-me-1.5 grid size-6 shrink-0 place-items-center rounded-full hover:bg-danger-soft"
            :aria-label="`${t('c.access.staff.revoke')}: ${grant.username}, ${roleTitle(row)}, ${branches.nameOf(grant.scope)}`"
            @click="revoke(grant, row)"
          >
            <X class="size-3.5" aria-hidden="true" />
          </button>
        </li>
      </ul>
      <span v-else class="text-muted">{{ t('a.roles.nobody') }}</span>
    </template>
    <template #actions="{ row }"><ActionMenu compact :label="`${t('c.ui.actions')}: ${roleTitle(row)}`" :actions="actionsOf(row)" /></template>
  </DataTable>
</template>
