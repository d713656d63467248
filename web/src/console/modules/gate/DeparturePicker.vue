<script setup lang="ts">
// A dialog to choose a departure. Without a network it offers the downloaded ones.
import { computed, ref } from 'vue'
import type { Query } from '@/api/contract'
import { refDebounced } from '@vueuse/core'
import { addDays } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiDialog from '@/ui/UiDialog.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import FormField from '../../ui/FormField.vue'
import type { BoardDeparture } from '../departures/api'
import DepartureTags from '../departures/DepartureTags.vue'
import { gateApi } from './api'
import type { DepartureSummary } from './gateStorage'
import { useOfflineStore } from './offlineStore'
import { useGateText } from './useGateText'

type Choice = Omit<DepartureSummary, 'closesAt'> & { live?: BoardDeparture }

defineProps<{ heading: string }>()
defineEmits<{ pick: [id: string]; close: [] }>()

const text = useGateText()
const offline = useOfflineStore()
const train = ref('')
const date = ref('')
const today = useSettingsStore().settings?.today
// A train that is asked for by number may be under way: gates at later stops need it too.
const query = refDebounced(
  computed((): Query<'/admin/departures'> => {
    const number = train.value.trim()
    const days = date.value ? { date: date.value } : { until: today && addDays(today, 1), upcoming: String(!number) }
    // By time, the longer numbers that start with this one could fill the list.
    return { ...days, train: number, sort: number ? 'train' : 'time' }
  }),
  250,
)
const isLocal = !offline.isOnline && offline.lists.length > 0

const found = useResource<{ choices: Choice[]; hasMore: boolean }>(
  async (signal) => {
    if (isLocal) return { choices: offline.lists.map(({ departure }) => departure), hasMore: false }
    const { departures, total } = await gateApi.departures(query.value, signal)
    const choices = departures.map((live): Choice => (
      { id: live.departure_id, service: live.service, from: live.origin.station, to: live.terminus.station, departsAt: live.origin.departs_at ?? '', live }
    ))
    return { choices, hasMore: total > choices.length }
  },
  { watch: query },
)
</script>

<template>
  <UiDialog :heading="heading" @close="$emit('close')">
    <div v-if="!isLocal" class="mb-3 grid grid-cols-2 gap-3">
      <FormField v-model="train" :label="$t('c.gate.train')" type="search" maxlength="20" autocomplete="off" autofocus />
      <FormField v-model="date" :label="$t('c.gate.date')" :hint="$t('c.gate.dateHint')" type="date" />
    </div>
    <div class="h-80 overflow-y-auto">
      <AsyncContent v-slot="{ data }" :of="found" :empty="found.data?.choices.length === 0" :empty-heading="$t('c.gate.noDepartures')">
        <ul class="divide-y divide-line">
          <li v-for="each in data.choices" :key="each.id">
            <button type="button" class="block w-full px-2 py-2 text-start -outline-offset-3 hover:bg-rail-soft" @click="$emit('pick', each.id)">
              <span class="flex flex-wrap items-center justify-between gap-x-2">
                <span class="font-medium">{{ each.service }} · {{ text.time(each.departsAt) }}</span>
                <DepartureTags v-if="each.live" :departure="each.live" />
              </span>
              <span class="block text-sm text-muted">{{ text.route(each) }}</span>
            </button>
          </li>
        </ul>
        <p v-if="data.hasMore" class="border-t border-line px-2 py-2 text-sm text-muted">{{ $t('c.gate.moreDepartures', { count: data.choices.length }) }}</p>
      </AsyncContent>
    </div>
  </UiDialog>
</template>
