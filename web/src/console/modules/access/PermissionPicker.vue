<script setup lang="ts">
// Permissions by area, with a search. A group's checkbox acts on those of its permissions that are shown.
import { computed, ref } from 'vue'
import { ChevronDown } from '@lucide/vue'
import FormField from '../../ui/FormField.vue'
import type { Permission, PermissionGroup } from './api'
import { inGroups, permissionTitle } from './names'

const { permissions, groups } = defineProps<{ permissions: readonly Permission[]; groups?: readonly PermissionGroup[]; error?: string }>()
const selected = defineModel<string[]>({ required: true })

const filter = ref('')
const toggled = ref<Record<string, boolean>>({})

const shown = computed(() => {
  const words = filter.value.normalize('NFKC').toLowerCase().split(/\s+/).filter(Boolean)
  const matches = (each: Permission): boolean => words.every((word) => `${permissionTitle(each)} ${each.name}`.normalize('NFKC').toLowerCase().includes(word))
  return inGroups(permissions.filter(matches), groups).map((group) => ({
    ...group,
    count: group.members.filter(({ name }) => selected.value.includes(name)).length,
    isOpen: toggled.value[group.name] ?? words.length > 0,
  }))
})

function selectAll(members: Permission[], isOn: boolean): void {
  const names = members.map(({ name }) => name)
  selected.value = [...selected.value.filter((name) => !names.includes(name)), ...(isOn ? names : [])]
}
</script>

<template>
  <FormField
    v-model="filter"
    :label="$t('c.access.roles.filter')"
    :hint="$t('c.access.roles.selected', { count: selected.length })"
    :error="error"
    type="search"
    @input="toggled = {}"
    @keydown.enter.prevent
  />
  <fieldset class="h-80 min-w-0 divide-y divide-line overflow-y-auto rounded-lg border border-line" :aria-label="$t('c.access.roles.permissions')">
    <div v-for="{ name, title, members, count, isOpen } in shown" :key="name" role="group" :aria-label="title" class="px-3">
      <div class="flex items-center gap-3">
        <input
          type="checkbox"
          class="size-5 shrink-0"
          :aria-label="$t('c.access.roles.selectAll', { group: title })"
          :checked="count === members.length"
          :indeterminate="count > 0 && count < members.length"
          @change="selectAll(members, count < members.length)"
        />
        <button type="button" class="flex min-h-11 grow items-center gap-2 text-start" :aria-expanded="isOpen" @click="toggled[name] = !isOpen">
          <span class="grow font-medium">{{ title }}</span>
          <span class="text-sm whitespace-nowrap text-muted">{{ count }} / {{ members.length }}</span>
          <ChevronDown class="size-4 shrink-0" :class="{ 'rotate-180': isOpen }" aria-hidden="true" />
        </button>
      </div>
      <div v-if="isOpen" class="grid gap-x-6 ps-8 pb-2 sm:grid-cols-2">
        <label v-for="each in members" :key="each.name" class="flex cursor-pointer items-start gap-2 py-1.5">
          <input v-model="selected" type="checkbox" :value="each.name" class="mt-0.5 size-5 shrink-0" />
          {{ permissionTitle(each) }}
        </label>
      </div>
    </div>
    <p v-if="!shown.length" class="p-3 text-muted">{{ $t('c.access.roles.noMatch') }}</p>
  </fieldset>
</template>
