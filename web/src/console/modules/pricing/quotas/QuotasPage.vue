<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import type { Column } from '@/console/ui/column'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { versionsApi } from '../../catalog/api'
import { useCatalogLoad, useWorkingDraft } from '../../catalog/workingDraft'
import OrderedSection from '../OrderedSection.vue'
import PricingPage from '../PricingPage.vue'
import { providePricing } from '../context'
import type { Protection, QuotaPlan } from '../types'
import { useConditionText } from '../useConditionText'
import PlanDialog from './PlanDialog.vue'
import { useChannelName } from './channels'

const { t } = useI18n()
const access = useAccessStore()
const draft = useWorkingDraft()
const pricing = providePricing()
const conditions = useConditionText(pricing.className)
const channelName = useChannelName()

const quotas = useCatalogLoad(async (signal) => {
  const [document, versions] = await Promise.all([draft.get('quotas', undefined, signal), access.may('listCatalogVersions') ? versionsApi.list(signal) : undefined])
  return { document, isOverridden: versions?.overridden.includes('quotas') === true }
})

function protectionText({ class: code, seats, percent, min_segments, boards_at, channels }: Protection) {
  const amount = [seats && t('c.pricing.quotas.seatCount', { count: seats }, seats), percent && `${percent}%`].filter(Boolean).join(' / ')
  const stations = boards_at?.map((station) => quotas.data?.document.station_names?.[station] ?? station)
  const who = [min_segments ? t('c.pricing.condition.segments', { count: min_segments }) : undefined, conditions.list('boardsAt', stations), channels?.map(channelName).join(', ')]
  return t('c.pricing.quotas.summary', { amount: `${code ? pricing.className(code) : ''} ${amount}`.trim(), who: conditions.join(who) })
}

const appliesTo = ({ kind, number, from, until }: QuotaPlan) =>
  conditions.join([...conditions.ofService({ kinds: kind ? [kind] : [], numbers: number ? [number] : [] }), conditions.period(from, until)])
const nameOf = ({ name, version }: QuotaPlan) => `${name} v${version}`
const columns = computed((): Column<QuotaPlan>[] => [
  { id: 'name', header: t('c.pricing.name'), text: nameOf },
  { id: 'when', header: t('c.pricing.appliesTo'), text: appliesTo, secondary: true },
  { id: 'protect', header: t('c.pricing.quotas.protections'), text: ({ protect = [] }) => protect.map(protectionText).join('; ') || t('c.pricing.none') },
  { id: 'policy', header: t('c.pricing.quotas.policy'), text: ({ policy = 'first_come' }) => t(`c.pricing.option.policy.${policy}`), secondary: true },
])

// The document must list every channel that its plans name.
function store(plan: QuotaPlan[], etag: string) {
  const named = plan.flatMap(({ protect = [] }) => protect.flatMap(({ channels = [] }) => channels))
  const channels = [...new Set([...(quotas.data?.document.channels ?? []), ...named])]
  return draft.save('quotas', undefined, plan.length ? { channels: channels.length ? channels : undefined, plan } : {}, etag)
}
</script>

<template>
  <PricingPage :description="$t('c.pricing.quotas.description')">
    <AsyncContent v-slot="{ data }" :of="quotas">
      <UiNotice v-if="data.isOverridden" tone="warn">{{ $t('c.pricing.quotas.overridden') }}</UiNotice>
      <OrderedSection
        v-slot="{ row, index, save, close }"
        :heading="$t('c.pricing.quotas.plans')"
        :description="$t('c.pricing.firstMatch')"
        :add-text="$t('c.pricing.quotas.add')"
        :empty-text="$t('c.pricing.quotas.empty')"
        :rows="data.document.plan ?? []"
        :columns="columns"
        :name-of="nameOf"
        :etag="data.document.etag"
        :store="store"
      >
        <PlanDialog :plan="row" :index="index" :plans="data.document.plan ?? []" :save="save" @close="close" />
      </OrderedSection>
    </AsyncContent>
  </PricingPage>
</template>
