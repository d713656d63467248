<script setup lang="ts">
import LogoMark from '@/app/LogoMark.vue'
import { useSettingsStore } from '@/stores/settings'
import { useNavigation } from './useNavigation'

const store = useSettingsStore()
const { groups, current } = useNavigation()
</script>

<template>
  <nav :aria-label="$t('c.ui.navigation')" class="flex h-full flex-col bg-[#173f35] text-[#dcebe4] dark:bg-[#10251f]">
    <div class="flex h-14 shrink-0 items-center gap-2 border-b-2 border-stripe px-4 [--color-rail-deep:#173f35]">
      <LogoMark class="size-7 shrink-0" />
      <span class="truncate text-lg font-semibold text-[#fff]">{{ store.settings?.operator_name || $t('app.name') }}</span>
    </div>
    <div class="grow overflow-y-auto px-2 pb-4 [scrollbar-color:#47705f_transparent] [scrollbar-width:thin]">
      <div v-for="group in groups" :key="group.name" class="mt-3">
        <p :id="`nav-${group.name}`" class="px-2 pb-0.5 text-xs font-medium text-[#a3c4b6]" :class="{ 'sr-only': group.name === 'overview' }">
          {{ $t(`c.ui.groups.${group.name}`) }}
        </p>
        <ul :aria-labelledby="`nav-${group.name}`">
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
    </div>
  </nav>
</template>
