<script setup lang="ts">
// Fare zones, and the prices between them.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import UiNotice from '@/ui/UiNotice.vue'
import type { Entity } from '../../catalog/types'
import EntitySection from '../EntitySection.vue'
import PagedEntitySection from '../PagedEntitySection.vue'
import { usePricing } from '../context'
import AreaDialog from './AreaDialog.vue'
import AreaFareDialog from './AreaFareDialog.vue'

const { t } = useI18n()
const pricing = usePricing()
const area = (name?: string | null) => name ?? t('c.pricing.any')
const conditional = computed(() => pricing.fareSettings?.conditional_fares ?? 0)
const stationsText = ({ stations, station_names: names }: Entity<'areas'>) => stations.slice(0, 6).map((code) => names?.[code] ?? code).join(', ') + (stations.length > 6 ? ' …' : '')

const areaColumns = computed((): Column<Entity<'areas'>>[] => [
  { id: 'name', header: t('c.pricing.name'), sortable: true },
  { id: 'stations', header: t('c.pricing.stations'), text: stationsText },
])
const fareColumns = computed((): Column<Entity<'area-fares'>>[] => [
  { id: 'from', header: t('c.pricing.areas.from'), text: (row) => area(row.from), sortable: true },
  { id: 'to', header: t('c.pricing.areas.to'), text: (row) => area(row.to), sortable: true },
  { id: 'class', header: t('c.pricing.class'), text: (row) => pricing.className(row.class), secondary: true },
  { id: 'type', header: t('c.pricing.passengerType'), text: (row) => t(row.type ? `passenger.types.${row.type}` : 'c.pricing.any'), secondary: true },
  { id: 'amount', header: t('c.pricing.price'), text: (row) => pricing.money(row.amount), numeric: true, sortable: true },
])
</script>

<template>
  <UiNotice v-if="conditional">{{ $t('c.pricing.areas.conditional', { count: conditional }) }}</UiNotice>
  <EntitySection v-slot="{ entity, close }" collection="areas" :heading="$t('c.pricing.areas.title')" :add-text="$t('c.pricing.areas.add')" :columns="areaColumns" :name-of="(row) => row.name ?? row.key">
    <AreaDialog :entity="entity" @close="close" />
  </EntitySection>
  <h2 class="text-lg font-semibold">{{ $t('c.pricing.areas.fares') }}</h2>
  <PagedEntitySection v-slot="{ entity, close }" collection="area-fares" :label="$t('c.pricing.areas.fares')" :placeholder="$t('c.pricing.areas.one')" :add-text="$t('c.pricing.areas.addFare')" :columns="fareColumns" :name-of="(row) => `${area(row.from)} → ${area(row.to)}`">
    <AreaFareDialog :entity="entity" @close="close" />
  </PagedEntitySection>
</template>
