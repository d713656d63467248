<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import DateField from '@/features/search/DateField.vue'
import { addDays, dayText } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import type { ServerInfo } from '../types'
import RemoveButton from '../ui/RemoveButton.vue'
import { limits } from './jobForm'

const { server } = defineProps<{ server: ServerInfo }>()
const dates = defineModel<string[]>({ required: true })
const { t } = useI18n()

// A job may wait for a day to go on sale, so the calendar reaches past the last one that is.
const daysPastSale = 30

const latest = (days: string[]): string => days.reduce((one, other) => (other > one ? other : one))
const last = computed(() => latest([addDays(server.last_on_sale ?? server.today, daysPastSale), ...dates.value]))
const note = computed(() => (server.last_on_sale ? t('w.job.onSaleUntil', { day: dayText(server.last_on_sale) }) : t('w.job.laterDates')))
const hasLaterDate = computed(() => dates.value.some((day) => server.last_on_sale && day > server.last_on_sale))
const labelOf = (index: number): string => (dates.value.length > 1 ? t('w.job.dateNumber', { number: index + 1 }) : t('w.job.date'))
</script>

<template>
  <div class="space-y-3">
    <div class="grid gap-3 sm:grid-cols-2">
      <div v-for="(day, index) in dates" :key="index" class="flex items-start gap-1">
        <DateField
          class="min-w-0 grow"
          :model-value="day"
          :label="labelOf(index)"
          :first="server.today"
          :last="last"
          :today="server.today"
          :note="note"
          @update:model-value="(next: string) => (dates = dates.map((each, at) => (at === index ? next : each)))"
        />
        <RemoveButton v-if="dates.length > 1" class="mt-7" :name="labelOf(index)" @click="dates = dates.filter((_, at) => at !== index)" />
      </div>
    </div>
    <p v-if="hasLaterDate" class="text-sm text-muted">{{ note }}</p>
    <UiButton v-if="dates.length < limits.dates" @click="dates = [...dates, addDays(latest(dates), 1)]">{{ $t('w.job.addDate') }}</UiButton>
  </div>
</template>
