<script setup lang="ts">
// Other deadlines for passengers who board at certain stations.
import RowList from '../form/RowList.vue'
import StationList from '../form/StationList.vue'
import type { RefundRules } from '../types'
import LeadInput from './LeadInput.vue'

defineProps<{ path: string }>()
const deadlines = defineModel<RefundRules['last_moment_from']>({ required: true })
</script>

<template>
  <RowList v-slot="{ row, index }" v-model="deadlines" :label="$t('c.pricing.rules.stationDeadlines')" :add-text="$t('c.pricing.rules.addDeadline')" :create="() => ({ stations: [] })">
    <div class="grid items-start gap-3 sm:grid-cols-2">
      <StationList v-model="row.stations" :path="`${path}[${index}].stations`" :label="$t('c.pricing.boardsAt')" required />
      <LeadInput v-model="row.last_moment" :path="`${path}[${index}].last_moment`" :label="$t('c.pricing.rules.deadline')" without-days required />
    </div>
  </RowList>
</template>
