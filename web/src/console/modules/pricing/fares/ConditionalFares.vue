<script setup lang="ts">
// A feed's fares that depend on a line or a time. Only their amounts can be changed.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '@/console/ui/column'
import { weekdaysText } from '../../catalog/days/days'
import { useLineName } from '../../catalog/lines/useLineName'
import type { Entity } from '../../catalog/types'
import PagedEntitySection from '../PagedEntitySection.vue'
import { useAreaFareColumns } from './areaFareColumns'
import ConditionalFareDialog from './ConditionalFareDialog.vue'

type Fare = Entity<'conditional-fares'>

const { t, te } = useI18n()
const areas = useAreaFareColumns()
const lineName = useLineName()

function termText(term: string): string {
  const [, name = '', value = ''] = /^(\w+):(.*)$/.exec(term) ?? []
  if (name === 'line') return lineName(value)
  if (name === 'other') return t(`c.pricing.areas.terms.other.${value}`)
  if (!te(`c.pricing.areas.terms.${name}`)) return term
  return t(`c.pricing.areas.terms.${name}`, { value: name === 'via' ? value : value.replace(/\d+$/, (days) => weekdaysText([...days].map(Number))) })
}

const conditionOf = ({ condition }: Fare): string => (condition ?? '').split(';').map(termText).join(', ')
const nameOf = (fare: Fare): string => `${conditionOf(fare)}: ${areas.nameOf(fare)}`
const columns = computed((): Column<Fare>[] => [{ id: 'condition', header: t('c.pricing.areas.condition'), text: conditionOf, sortable: true }, ...areas.columns.value])
</script>

<template>
  <PagedEntitySection v-slot="{ entity, close }" collection="conditional-fares" :label="$t('c.pricing.areas.conditional')" :placeholder="$t('c.pricing.areas.one')" :columns="columns" :name-of="nameOf">
    <ConditionalFareDialog v-if="entity" :entity="entity" :name="nameOf(entity)" @close="close" />
  </PagedEntitySection>
</template>
