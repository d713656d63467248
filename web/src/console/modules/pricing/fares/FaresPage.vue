<script setup lang="ts">
import { computed, ref, useTemplateRef } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRoute, useRouter } from 'vue-router'
import LinkButton from '@/console/ui/LinkButton.vue'
import TabView from '@/console/ui/TabView.vue'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import ConflictNotice from '../../catalog/feed/ConflictNotice.vue'
import { useWorkingDraft } from '../../catalog/workingDraft'
import PricingPage from '../PricingPage.vue'
import { providePricing } from '../context'
import { useOptions } from '../useOptions'
import AreaFares from './AreaFares.vue'
import AssumedFaresNotice from './AssumedFaresNotice.vue'
import ConditionalFares from './ConditionalFares.vue'
import DistanceFares from './DistanceFares.vue'
import LineFares from './LineFares.vue'
import PairFares from './PairFares.vue'
import PassengerFares from './PassengerFares.vue'
import PriceAdjustments from './PriceAdjustments.vue'
import PriceChangeDialog from './PriceChangeDialog.vue'
import PriceChanges from './PriceChanges.vue'

const { t } = useI18n()
const route = useRoute()
const router = useRouter()
const access = useAccessStore()
const pricing = providePricing()
const options = useOptions()
const draft = useWorkingDraft()
const isScheduling = ref(false)
const line = useTemplateRef<InstanceType<typeof LineFares>>('line')

const isShown = (name: string): boolean => (name === 'line' ? access.may('getFareMatrix') : name !== 'conditional' || Boolean(pricing.fareSettings?.conditional_fares))
const tabs = computed(() => options('tab', ['line', 'pairs', 'areas', 'conditional', 'distance', 'passengers', 'adjustments']).filter(({ value }) => isShown(value)))
const tab = computed(() => (tabs.value.find(({ value }) => value === route.query['tab']) ?? tabs.value[0])?.value ?? 'pairs')

// The filters and the cursor of one tab mean nothing in another, so they are dropped.
async function open(next: string) {
  if (await (line.value?.mayLeave() ?? true)) await router.replace({ query: { tab: next } })
}
</script>

<template>
  <PricingPage :description="t('c.pricing.fares.description')">
    <template #actions>
      <UiButton v-if="draft.editable" @click="isScheduling = true">{{ t('c.pricing.dated.schedule') }}</UiButton>
      <LinkButton v-if="access.may('testPrice')" :to="{ path: '/catalog/fares/tester', query: { service: route.query['service'], class: route.query['class'] } }">{{ t('c.pricing.tester.title') }}</LinkButton>
    </template>
    <AssumedFaresNotice v-if="pricing.fareSettings?.assumed" :settings="pricing.fareSettings" />
    <ConflictNotice />
    <PriceChanges />
    <PriceChangeDialog v-if="isScheduling" @close="isScheduling = false" />
    <TabView :model-value="tab" :label="t('c.pricing.fares.title')" :tabs="tabs" @update:model-value="open">
      <template #line><LineFares ref="line" /></template>
      <template #pairs><PairFares /></template>
      <template #areas><AreaFares /></template>
      <template #conditional><ConditionalFares /></template>
      <template #distance><DistanceFares /></template>
      <template #passengers><PassengerFares /></template>
      <template #adjustments><PriceAdjustments /></template>
    </TabView>
  </PricingPage>
</template>
