<script setup lang="ts">
// Who on these departures will not hear of a change to them.
import { useResource } from '@/console/composables/useResource'
import { useAccessStore } from '@/stores/access'
import UiProblem from '@/ui/UiProblem.vue'
import { departuresApi } from './api'
import UnreachableList from './UnreachableList.vue'

const { departureIds } = defineProps<{ departureIds: string[]; labelOf?: (departureId: string) => string | undefined }>()

const access = useAccessStore()
const found = useResource(async (signal) => (access.may('listUnreachableBookings') ? departuresApi.unreachable(departureIds, signal) : null), {
  watch: () => departureIds.join(),
})
</script>

<template>
  <UiProblem v-if="found.problem" :problem="found.problem" :retry="found.reload" />
  <UnreachableList v-else-if="found.data" :bookings="found.data.bookings" :truncated="found.data.truncated" :label-of="labelOf" />
</template>
