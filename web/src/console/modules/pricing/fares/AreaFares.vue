<script setup lang="ts">
// Fare zones, and the prices between them.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import EntitySection from '../EntitySection.vue'
import PagedEntitySection from '../PagedEntitySection.vue'
import AreaDialog from './AreaDialog.vue'
import AreaFareDialog from './AreaFareDialog.vue'
import { useAreaFareColumns } from './areaFareColumns'

const { t } = useI18n()
const { columns: fareColumns, nameOf } = useAreaFareColumns()
const stationsText = ({ stations, station_names: names }: Entity<'areas'>) => stations.slice(0, 6).map((code) => names?.[code] ?? code).join(', ') + (stations.length > 6 ? ' …' : '')

const areaColumns = computed((): Column<Entity<'areas'>>[] => [
  { id: 'name', header: t('c.pricing.name'), sortable: true },
  { id: 'stations', header: t('c.pricing.stations'), text: stationsText },
])
</script>

<template>
  <EntitySection v-slot="{ entity, close }" collection="areas" :heading="$t('c.pricing.areas.title')" :add-text="$t('c.pricing.areas.add')" :columns="areaColumns" :name-of="(row) => row.name ?? row.key">
    <AreaDialog :entity="entity" @close="close" />
  </EntitySection>
  <h2 class="text-lg font-semibold">{{ $t('c.pricing.areas.fares') }}</h2>
  <PagedEntitySection v-slot="{ entity, close }" collection="area-fares" :label="$t('c.pricing.areas.fares')" :placeholder="$t('c.pricing.areas.one')" :add-text="$t('c.pricing.areas.addFare')" :columns="fareColumns" :name-of="nameOf">
    <AreaFareDialog :entity="entity" @close="close" />
  </PagedEntitySection>
</template>
