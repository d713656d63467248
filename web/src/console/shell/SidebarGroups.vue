<script setup lang="ts">
import { useId } from 'vue'
import type { NavEntry, NavGroup } from '../module'

defineProps<{ groups: { name: NavGroup; entries: (NavEntry & { title: string })[] }[]; current?: string }>()
const id = useId()
</script>

<template>
  <div v-for="group in groups" :key="group.name" class="mt-3">
    <p :id="`${id}-${group.name}`" class="px-2 pb-0.5 text-xs font-medium text-[#a3c4b6]" :class="{ 'sr-only': group.name === 'overview' }">
      {{ $t(`c.ui.groups.${group.name}`) }}
    </p>
    <ul :aria-labelledby="`${id}-${group.name}`">
      <li v-for="entry in group.entries" :key="entry.path">
        <RouterLink
          :to="entry.path"
          :aria-current="entry.path === current ? 'page' : undefined"
          class="flex min-h-8 items-center gap-2.5 rounded-md px-2 -outline-offset-2 outline-stripe hover:bg-[#ffffff14] aria-[current=page]:bg-[#ffffff26] aria-[current=page]:font-semibold aria-[current=page]:text-[#fff] pointer-coarse:min-h-11"
        >
          <component :is="entry.icon" class="size-4 shrink-0" aria-hidden="true" />
          {{ $t(entry.title) }}
        </RouterLink>
      </li>
    </ul>
  </div>
</template>
