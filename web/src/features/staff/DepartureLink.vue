<script setup lang="ts">
import type { Leg } from '@/api/types'
import { clockTime } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'

defineProps<{ leg: Leg }>()
</script>

<template>
  <RouterLink
    :to="{ name: 'staff-departure', params: { id: leg.departure_id } }"
    class="card flex min-h-14 flex-wrap items-center gap-x-5 px-4 py-2 transition-colors hover:border-rail"
  >
    <span class="w-20 text-lg font-semibold">{{ leg.service }}</span>
    <span>{{ clockTime(leg.departs_at) }} {{ placeName(leg.from) }} – {{ clockTime(leg.arrives_at) }} {{ placeName(leg.to) }}</span>
  </RouterLink>
</template>
