<script setup lang="ts">
import { computed } from 'vue'
import { useRoute } from 'vue-router'
import { findTask } from '@/agency/modules/tasks/api'
import { useScope } from '@/agency/shared/useScope'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import ConsolePage from '@/console/ui/ConsolePage.vue'
import LoadingRows from '@/console/ui/LoadingRows.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { linkedFollowUps, repeatOf } from './followUps'
import NoOffice from './NoOffice.vue'
import TaskEntry from './TaskEntry.vue'
import { useWorkplace } from './useWorkplace'

const route = useRoute()
const { isStaff } = useScope('getAgencyTask')
const workplace = useWorkplace()

const pnr = computed(() => [route.query['pnr']].flat()[0] ?? '')
const repeatId = computed(() => [route.query['repeat']].flat()[0] ?? '')
const repeated = useResource(async (signal) => (repeatId.value ? (await findTask(repeatId.value, isStaff, signal)).task : null), { watch: repeatId })
const start = computed(() => {
  if (!repeated.data || repeated.problem) return undefined
  return linkedFollowUps(repeated.data)[Number(route.query['next'] ?? -1)]?.order ?? repeatOf(repeated.data)
})
</script>

<template>
  <ConsolePage>
    <AsyncContent v-slot="{ data }" :of="workplace">
      <NoOffice v-if="!data.offices.length" />
      <LoadingRows v-else-if="repeated.pending" />
      <template v-else>
        <UiProblem :problem="repeated.problem" />
        <UiNotice v-if="start">{{ $t(repeated.data?.params ? 'a.entry.repeating' : 'a.entry.repeatErased', { id: repeatId }) }}</UiNotice>
        <TaskEntry :key="pnr" :workplace="data" :start="pnr ? { type: 'extract_pnr', params: { kind: 'rail', pnr } } : start" />
      </template>
    </AsyncContent>
  </ConsolePage>
</template>
