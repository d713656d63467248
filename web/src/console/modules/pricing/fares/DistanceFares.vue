<script setup lang="ts">
// Prices by distance: rates per kilometre, and tables of bands.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import type { Entity } from '../../catalog/types'
import EntitySection from '../EntitySection.vue'
import { usePricing } from '../context'
import { decimalText } from '../form/numberText'
import BandsDialog from './BandsDialog.vue'
import RateDialog from './RateDialog.vue'

type Keyed = { class?: string; kind?: string | null }

const { t } = useI18n()
const pricing = usePricing()
const nameOf = (row: Keyed) => `${pricing.className(row.class)} ${row.kind ?? ''}`.trim()
const keyColumns = (): Column<Keyed>[] => [
  { id: 'class', header: t('c.pricing.class'), text: (row) => pricing.className(row.class), sortable: true },
  { id: 'kind', header: t('c.pricing.kind'), text: (row) => row.kind ?? t('c.pricing.any'), sortable: true },
]
const priceRange = ({ rows }: Entity<'bands'>) => [Math.min, Math.max].map((end) => pricing.money(end(...rows.map(({ amount = 0 }) => amount)))).join(' – ')

const rateColumns = computed((): Column<Entity<'rates'>>[] => [
  ...keyColumns(),
  { id: 'rate', header: pricing.inCurrency(t('c.pricing.rates.perKm')), text: (row) => decimalText(row.minor_per_1000_km, pricing.exponent + 3), numeric: true },
  { id: 'minimum', header: t('c.pricing.rates.minimum'), text: (row) => pricing.money(row.minimum ?? 0), numeric: true, secondary: true },
])
const bandColumns = computed((): Column<Entity<'bands'>>[] => [
  ...keyColumns(),
  { id: 'berth', header: t('c.pricing.berth'), text: (row) => t(row.berth ? `c.pricing.option.berth.${row.berth}` : 'c.pricing.any') },
  { id: 'km', header: t('c.pricing.bands.km'), text: ({ rows }) => `${rows[0]?.km_from} – ${rows.at(-1)?.km_to}`, numeric: true, secondary: true },
  { id: 'prices', header: t('c.pricing.price'), text: priceRange, numeric: true, secondary: true },
])
</script>

<template>
  <EntitySection v-slot="{ entity, close }" collection="rates" :heading="$t('c.pricing.rates.title')" :description="$t('c.pricing.rates.description')" :add-text="$t('c.pricing.rates.add')" :columns="rateColumns" :name-of="nameOf">
    <RateDialog :entity="entity" @close="close" />
  </EntitySection>
  <EntitySection v-slot="{ entity, close }" collection="bands" :heading="$t('c.pricing.bands.title')" :description="$t('c.pricing.bands.description')" :add-text="$t('c.pricing.bands.add')" :columns="bandColumns" :name-of="nameOf">
    <BandsDialog :entity="entity" @close="close" />
  </EntitySection>
</template>
