<script setup lang="ts">
// Terminals online in each office, those with the most offline first.
import { computed } from 'vue'
import { RouterLink } from 'vue-router'
import PageSection from '@/console/ui/PageSection.vue'
import type { Summary } from './api'

const { offices } = defineProps<{ offices: NonNullable<Summary['offices']>; isStaff: boolean }>()

const sorted = computed(() => [...offices].sort((a, b) => b.terminals - b.online - (a.terminals - a.online)))
</script>

<template>
  <PageSection :heading="$t('a.dashboard.offices')" flush>
    <p v-if="!offices.length" class="p-4 text-muted">{{ $t(isStaff ? 'a.dashboard.noOfficesStaff' : 'a.dashboard.noOffices') }}</p>
    <ul v-else tabindex="0" :aria-label="$t('a.dashboard.offices')" class="max-h-80 overflow-y-auto py-1 -outline-offset-3">
      <li v-for="each in sorted" :key="each.office">
        <RouterLink :to="{ path: isStaff ? '/terminals' : '/tasks', query: { office: each.office } }" class="block px-4 py-2 -outline-offset-3 hover:bg-paper">
          <span class="flex justify-between gap-3">
            <span class="truncate"><span class="font-mono font-medium">{{ each.office }}</span> <span class="text-muted">{{ each.name }}</span></span>
            <span class="shrink-0" :class="{ 'text-danger': each.terminals && !each.online }">
              {{ each.terminals ? $t('a.dashboard.onlineOf', { online: each.online, all: each.terminals, busy: each.busy }) : $t('a.dashboard.noTerminals') }}
            </span>
          </span>
          <span class="mt-1 block h-1.5 overflow-hidden rounded-full bg-line" aria-hidden="true">
            <span class="block h-full bg-rail" :style="{ width: `${(100 * each.online) / (each.terminals || 1)}%` }" />
          </span>
        </RouterLink>
      </li>
    </ul>
  </PageSection>
</template>
