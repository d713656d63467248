<script setup lang="ts">
// The page of a service, or of a new one.
import { shallowRef } from 'vue'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import ActionMenu from '../../../ui/ActionMenu.vue'
import AsyncContent from '../../../ui/AsyncContent.vue'
import ConsolePage from '../../../ui/ConsolePage.vue'
import EmptyState from '../../../ui/EmptyState.vue'
import DraftBar from '../DraftBar.vue'
import EditTag from '../EditTag.vue'
import { routeOf } from '../suggestions'
import { useCatalogLoad, useWorkingDraft } from '../workingDraft'
import CopyDialog from './CopyDialog.vue'
import FareNotice from './FareNotice.vue'
import { titleOf, useServiceActions, type Copying } from './serviceActions'
import ServiceForm from './ServiceForm.vue'
import SingleDays from './SingleDays.vue'

const { serviceKey } = defineProps<{ serviceKey?: string }>()

const router = useRouter()
const access = useAccessStore()
const draft = useWorkingDraft()
const copying = shallowRef<Copying>()
const actionsOf = useServiceActions(copying, () => router.push('/catalog/services'))

// A new service most likely has the coaches of the existing ones.
async function usualFormationIn(signal: AbortSignal) {
  const [other] = (await draft.list('services', { limit: 1 }, signal)).items
  return other?.formation ?? (await draft.get('formation-rules', undefined, signal)).default
}

const loaded = useCatalogLoad(async (signal) => {
  const [service, formations, usualFormation, calendars] = await Promise.all([
    serviceKey === undefined ? undefined : draft.find('services', serviceKey, signal),
    draft.all('formations', {}, signal),
    usualFormationIn(signal),
    draft.all('calendars', { sort: 'name' }, signal),
  ])
  return { service, formations: formations.map(({ name = '' }) => name), usualFormation, calendars }
})
</script>

<template>
  <ConsolePage
    :heading="loaded.data?.service && `${titleOf(loaded.data.service)} ${routeOf(loaded.data.service)}`"
    :back="{ to: '/catalog/services', text: $t('c.catalog.collections.services') }"
  >
    <template #tags><EditTag :edit="loaded.data?.service?.edit" /></template>
    <template v-if="loaded.data?.service" #actions><ActionMenu :label="$t('c.ui.actions')" :actions="actionsOf(loaded.data.service)" /></template>
    <DraftBar />
    <AsyncContent v-slot="{ data }" :of="loaded">
      <EmptyState v-if="serviceKey !== undefined && !data.service" :heading="$t('c.catalog.service.missing')" :text="$t('c.catalog.service.missingText')" class="card" />
      <template v-else>
        <FareNotice v-if="data.service && access.may('getFareMatrix')" :service="data.service" />
        <ServiceForm v-bind="data" :reload="loaded.reload" />
        <SingleDays v-if="data.service" :service="data.service" :formations="data.formations" />
      </template>
    </AsyncContent>
    <CopyDialog v-if="copying" v-bind="copying" @close="copying = undefined" />
  </ConsolePage>
</template>
