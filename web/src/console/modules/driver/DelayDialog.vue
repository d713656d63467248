<script setup lang="ts">
// Announces a delay from the current stop on.
import { ref } from 'vue'
import type { StationRef } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { duration } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import UiChip from '@/ui/UiChip.vue'
import FormDialog from '../../ui/FormDialog.vue'
import { driverApi } from './api'

const { id, station, announced } = defineProps<{ id: string; station: StationRef; announced: number }>()
const emit = defineEmits<{ changed: []; close: [] }>()

const choices = [0, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240]
const minutes = ref(announced)

const { run: announce, pending, problem } = useAsyncAction(async () => {
  await driverApi.delay(id, { minutes: minutes.value, from: station.code })
  emit('changed')
  emit('close')
})
</script>

<template>
  <FormDialog :heading="$t('c.driver.delayHeading')" :action="$t('c.driver.announce')" :pending="pending" :problem="problem" @submit="announce" @close="$emit('close')">
    <p>{{ $t('c.driver.delayText', { stop: placeName(station) }) }}</p>
    <div class="flex flex-wrap gap-2">
      <UiChip v-for="each in choices" :key="each" :pressed="each === minutes" @click="minutes = each">{{ each ? duration(each) : $t('c.departures.onTime') }}</UiChip>
    </div>
  </FormDialog>
</template>
