<script setup lang="ts">
// Every fare between two stations.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import PagedEntitySection from '../PagedEntitySection.vue'
import { usePricing } from '../context'
import PairFareDialog from './PairFareDialog.vue'

const { t } = useI18n()
const pricing = usePricing()
const station = (fare: Entity<'fares'>, code = '') => fare.station_names?.[code] ?? code
const nameOf = (fare: Entity<'fares'>) => `${station(fare, fare.from)} → ${station(fare, fare.to)} ${pricing.className(fare.class)}`

const columns = computed((): Column<Entity<'fares'>>[] => [
  { id: 'from', header: t('c.pricing.from'), text: (row) => station(row, row.from), sortable: true },
  { id: 'to', header: t('c.pricing.to'), text: (row) => station(row, row.to), sortable: true },
  { id: 'class', header: t('c.pricing.class'), text: (row) => pricing.className(row.class) },
  { id: 'kind', header: t('c.pricing.kind'), text: (row) => row.kind ?? t('c.pricing.any'), secondary: true },
  { id: 'amount', header: t('c.pricing.price'), text: (row) => pricing.money(row.amount), numeric: true, sortable: true },
])
</script>

<template>
  <PagedEntitySection v-slot="{ entity, close }" collection="fares" :label="$t('c.pricing.pairs.title')" :placeholder="$t('c.pricing.pairs.search')" :add-text="$t('c.pricing.pairs.add')" :columns="columns" :name-of="nameOf">
    <PairFareDialog :entity="entity" @close="close" />
  </PagedEntitySection>
</template>
