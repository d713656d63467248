<script setup lang="ts">
import { computed } from 'vue'
import PageSection from '@/console/ui/PageSection.vue'
import type { Summary } from './api'

const { callbacks } = defineProps<{ callbacks: NonNullable<Summary['callbacks']> }>()

const states = computed(() => (['waiting', 'given_up', 'stopped'] as const).filter((state) => callbacks[state] > 0))
</script>

<template>
  <PageSection :heading="$t('a.dashboard.callbacks')" flush>
    <p v-if="!states.length" class="p-4 text-muted">{{ $t('a.dashboard.callbacksFine') }}</p>
    <ul v-else class="py-1">
      <li v-for="state in states" :key="state">
        <RouterLink :to="{ path: '/callbacks', query: { state } }" class="flex justify-between gap-3 px-4 py-2 -outline-offset-3 hover:bg-paper">
          {{ $t(`a.callbacks.states.${state}`) }}
          <b :class="{ 'text-danger': state !== 'waiting' }">{{ callbacks[state] }}{{ callbacks[state] >= callbacks.counted_to ? '+' : '' }}</b>
        </RouterLink>
      </li>
    </ul>
  </PageSection>
</template>
