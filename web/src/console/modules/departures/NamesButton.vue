<script setup lang="ts">
// Loads the passengers' names on request only, because each look is audited.
import { useAsyncAction } from '@/composables/useAsyncAction'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { departuresApi, type PassengerNames } from './api'

const { departureId } = defineProps<{ departureId: string }>()
const names = defineModel<PassengerNames | undefined>({ required: true })

const access = useAccessStore()
const { run: toggle, pending, problem } = useAsyncAction(async () => (names.value = names.value ? undefined : await departuresApi.names(departureId)))
</script>

<template>
  <div v-if="access.may('getDeparturePassengers')" class="flex flex-wrap items-center gap-2">
    <span class="text-sm text-muted">{{ $t('c.departures.names.logged') }}</span>
    <UiButton :pending="pending" @click="toggle()">{{ $t(names ? 'c.departures.names.hide' : 'c.departures.names.show') }}</UiButton>
    <UiProblem :problem="problem" />
  </div>
</template>
