<script setup lang="ts">
// The agency permissions against the roles that have any of them.
import { computed } from 'vue'
import { Check } from '@lucide/vue'
import type { Permission, Role } from '@/console/modules/access/api'
import { permissionTitle, roleTitle } from '@/console/modules/access/names'
import { groupPermissions } from './groups'

const { roles, permissions } = defineProps<{ roles: readonly Role[]; permissions: readonly Permission[] }>()
const groups = computed(() => groupPermissions(permissions))
</script>

<template>
  <div role="group" :aria-label="$t('a.roles.matrix')" tabindex="0" class="relative max-h-[70vh] overflow-auto -outline-offset-3">
    <table class="w-full border-separate border-spacing-0">
      <caption class="sr-only">{{ $t('a.roles.matrix') }}</caption>
      <thead class="sticky top-0 z-10 text-sm text-muted">
        <tr class="*:border-b *:border-line *:bg-paper *:px-3 *:py-2 *:font-medium">
          <th scope="col" class="sticky start-0 min-w-40 text-start">{{ $t('c.access.roles.permissions') }}</th>
          <th v-for="role in roles" :key="role.name" scope="col" class="min-w-20">{{ roleTitle(role) }}</th>
        </tr>
      </thead>
      <tbody v-for="group in groups" :key="group.name">
        <tr>
          <th scope="rowgroup" :colspan="roles.length + 1" class="border-b border-line px-3 pt-3 pb-1 text-start font-semibold">
            <span class="sticky start-3">{{ $t(`a.roles.groups.${group.name}`) }}</span>
          </th>
        </tr>
        <tr v-for="permission in group.permissions" :key="permission.name" class="*:border-b *:border-line *:px-3 *:py-1.5 hover:*:bg-paper">
          <th scope="row" class="sticky start-0 bg-card text-start font-normal">{{ permissionTitle(permission) }}</th>
          <td v-for="role in roles" :key="role.name">
            <Check v-if="role.permissions.includes(permission.name)" class="mx-auto size-4 text-rail" role="img" :aria-label="$t('c.ui.yes')" />
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>
