<script setup lang="ts">
// The diagram's trains of one direction as a timetable: a row for each train, a column for each station.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Column } from '../../../ui/column'
import DataTable from '../../../ui/DataTable.vue'
import PageSection from '../../../ui/PageSection.vue'
import { serviceLink } from '../links'
import type { Diagram } from '../types'
import { stopText, type Train } from './diagramOption'

const props = defineProps<{ label: string; diagram: Diagram; trains: Train[]; direction: Train['direction'] }>()

const { t } = useI18n()
const rows = computed(() => props.trains.filter(({ direction }) => direction === props.direction))
const columns = computed((): Column<Train>[] => {
  const stations = props.direction === 'outbound' ? props.diagram.stations : [...props.diagram.stations].reverse()
  return [
    { id: 'train', header: t('c.catalog.service.one') },
    ...stations.map(({ code, name }, index) => ({
      id: `station${index}`,
      header: name,
      numeric: true,
      text: ({ stops }: Train) => stops.filter(({ station }) => station === code).map(stopText).join(', '),
    })),
  ]
})
</script>

<template>
  <PageSection v-if="rows.length" :heading="label" flush>
    <DataTable :label="label" :columns="columns" :rows="rows" :row-link="(row) => serviceLink(row.service)" class="*:max-h-[70vh]" />
  </PageSection>
</template>
