<script setup lang="ts">
// Warns of journeys on a service that cannot be sold, because nothing gives them a price.
import { computed } from 'vue'
import UiNotice from '@/ui/UiNotice.vue'
import LinkButton from '../../../ui/LinkButton.vue'
import { pricingApi } from '../../pricing/api'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import type { Service } from './serviceActions'

const { service } = defineProps<{ service: Service }>()

const draft = useWorkingDraft()
const matrix = useCatalogLoad((signal) => draft.read((id) => pricingApi.matrix(id, service.key, {}, signal)))

const unpriced = computed(() => {
  if (!matrix.data || matrix.problem) return 0
  const { stations, priced_stations, prices } = matrix.data
  const covered = new Set(stations.slice(0, priced_stations).map(({ code }) => code))
  const stops = service.stops.filter(({ station }) => covered.has(station))
  const journeys = new Set(
    stops.flatMap((from, index) => stops.slice(index + 1).filter((to) => from.boards && to.alights && from.station !== to.station).map((to) => `${from.station}\n${to.station}`)),
  )
  for (const { from, to } of prices) journeys.delete(`${from}\n${to}`)
  return journeys.size
})
</script>

<template>
  <UiNotice v-if="unpriced" tone="warn">
    <div class="flex flex-wrap items-center justify-between gap-3">
      {{ $t('c.catalog.service.unpriced', unpriced) }}
      <LinkButton :to="{ path: '/catalog/fares', query: { service: service.key } }" class="text-ink">{{ $t('c.catalog.service.setFares') }}</LinkButton>
    </div>
  </UiNotice>
</template>
