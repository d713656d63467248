<script setup lang="ts">
// A link to a station on a map. There is none without its position, or without a network.
import { computed, watch } from 'vue'
import { MapPin } from '@lucide/vue'
import type { StationRef } from '@/api/types'
import { placeName } from '@/i18n/placeName'
import { useStationStore } from '@/stores/stations'

const { station } = defineProps<{ station: StationRef }>()

const stations = useStationStore()
const url = computed(() => stations.known.get(station.code)?.map_url)
watch(() => station.code, (code) => code && stations.byCode(code).catch(() => undefined), { immediate: true })
</script>

<template>
  <a v-if="url" :href="url" target="_blank" rel="noopener noreferrer" class="flex min-h-11 w-fit items-center gap-1.5 text-rail underline underline-offset-4 print:hidden">
    <MapPin class="size-4 shrink-0" aria-hidden="true" />{{ $t('journey.map', { station: placeName(station) }) }}
  </a>
</template>
