<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiDialog from '@/ui/UiDialog.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useResource } from '../../composables/useResource'
import ActionMenu from '../../ui/ActionMenu.vue'
import AsyncContent from '../../ui/AsyncContent.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import AccessTabs from './AccessTabs.vue'
import { accessApi, type Role } from './api'
import { inGroups, permissionTitle, roleTitle } from './names'
import RoleDialog from './RoleDialog.vue'

const { t } = useI18n()
const access = useAccessStore()
const viewed = shallowRef<Role>()
const editor = shallowRef<{ role?: Role; copyOf?: Role }>()

const roles = useResource((signal) => accessApi.roles(signal))
const columns = computed<Column<Role>[]>(() => [
  { id: 'title', header: t('c.access.roles.name'), text: roleTitle, sortable: true },
  { id: 'name', header: t('c.access.roles.id'), secondary: true },
  { id: 'type', header: t('c.access.roles.type'), text: ({ standard }) => t(standard ? 'c.access.roles.builtIn' : 'c.access.roles.custom') },
  { id: 'count', header: t('c.access.roles.permissions'), text: ({ permissions }) => permissions.length, numeric: true, sortable: true },
  ...(access.may('putRole') || access.may('deleteRole') ? [{ id: 'actions', header: t('c.ui.actions'), numeric: true }] : []),
])

const changed = () => Promise.all([access.refresh(), roles.reload()])

function saved() {
  editor.value = undefined
  toast(t('c.ui.saved'))
  void changed()
}

async function remove(role: Role) {
  const action = t('c.ui.delete')
  const text = t('c.access.roles.deleteText', { role: roleTitle(role) })
  if (await confirmAction({ heading: action, text, action, danger: true, run: () => accessApi.deleteRole(role.name) })) await changed()
}
const actionsOf = (role: Role) => [
  !role.standard && access.may('putRole') && { text: t('c.ui.edit'), run: () => (editor.value = { role }) },
  access.may('putRole') && { text: t('c.access.roles.copy'), run: () => (editor.value = { copyOf: role }) },
  !role.standard && access.may('deleteRole') && { text: t('c.ui.delete'), run: () => remove(role), danger: true },
]
</script>

<template>
  <ConsolePage :description="t('c.access.roles.description')">
    <template v-if="roles.data && access.may('putRole')" #actions>
      <UiButton variant="primary" @click="editor = {}">{{ t('c.access.roles.add') }}</UiButton>
    </template>
    <AccessTabs />
    <AsyncContent v-slot="{ data }" :of="roles">
      <DataTable :label="t('c.access.roles.title')" :columns="columns" :rows="data.roles" :row-key="(row) => row.name">
        <template #title="{ row }">
          <button type="button" class="min-h-6 text-start font-medium text-rail hover:underline" @click="viewed = row">{{ roleTitle(row) }}</button>
        </template>
        <template #actions="{ row }"><ActionMenu compact :label="`${t('c.ui.actions')}: ${roleTitle(row)}`" :actions="actionsOf(row)" /></template>
      </DataTable>
      <UiDialog v-if="viewed" :heading="roleTitle(viewed)" wide @close="viewed = undefined">
        <section v-for="group in inGroups(data.permissions.filter(({ name }) => viewed?.permissions.includes(name)), data.groups)" :key="group.name" class="mb-4">
          <h3 class="mb-1 font-semibold">{{ group.title }}</h3>
          <ul class="grid gap-x-6 gap-y-1 sm:grid-cols-2">
            <li v-for="each in group.members" :key="each.name">{{ permissionTitle(each) }}</li>
          </ul>
        </section>
      </UiDialog>
      <RoleDialog v-if="editor" v-bind="editor" :roles="data.roles" :permissions="data.permissions" :groups="data.groups" @done="saved" @close="editor = undefined" />
    </AsyncContent>
  </ConsolePage>
</template>
