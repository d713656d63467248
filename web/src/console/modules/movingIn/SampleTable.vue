<script setup lang="ts">
// How the first rows of a file were read. Months are spelt out, so that a swapped day and month shows.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import type { Column } from '../../ui/column'
import DataTable from '../../ui/DataTable.vue'
import type { ImportKind, ImportSampleRow } from './api'

const { kind, rows } = defineProps<{ kind: ImportKind; rows: ImportSampleRow[] }>()

const { t } = useI18n()
const longDay = (day: string) => dayText(day, 'long')
const texts = {
  line: ({ line }) => line,
  reference: ({ reference }) => reference,
  email: ({ reference }) => reference,
  name: ({ name }) => name,
  departure: ({ ride }) => ride && `${longDay(dayOf(ride.departs_at))} ${clockTime(ride.departs_at)} · ${ride.service}`,
  stations: ({ ride }) => ride && `${ride.from} → ${ride.to}`,
  seat: ({ ride }) => ride?.seat || t('c.movingIn.sample.anySeat'),
  product: ({ pass }) => pass?.product,
  valid: ({ pass }) => pass && `${longDay(pass.first_day)} – ${longDay(pass.last_day)}`,
  price: ({ value }) => value && money(value),
  left: ({ value }) => value && money(value),
} satisfies Record<string, Column<ImportSampleRow>['text']>
const shown: Record<ImportKind, (keyof typeof texts)[]> = {
  customers: ['line', 'email', 'name'],
  bookings: ['line', 'reference', 'name', 'departure', 'stations', 'seat', 'price'],
  passes: ['line', 'reference', 'name', 'product', 'valid', 'left'],
  vouchers: ['line', 'left'],
}
const columns = computed(() =>
  shown[kind].map((id): Column<ImportSampleRow> => ({
    id,
    header: t(`c.movingIn.sample.${id}`),
    text: texts[id],
    numeric: id === 'price' || id === 'left',
    secondary: id === 'reference' || (id === 'name' && kind !== 'customers'),
  })),
)
</script>

<template>
  <div>
    <h3 class="mb-2 font-medium">{{ t('c.movingIn.sample.heading') }}</h3>
    <DataTable :label="t('c.movingIn.sample.heading')" :columns="columns" :rows="rows" />
  </div>
</template>
