<script setup lang="ts">
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { locale } from '@/i18n'
import { countryName } from '@/i18n/countries'
import { money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import DataTable from '../../ui/DataTable.vue'
import DetailList from '../../ui/DetailList.vue'
import { shownTime } from '../catalog/stops/cells'
import { useWorkingDraft } from '../catalog/workingDraft'
import { clearTimetable, draftCurrency, saveDefaultLanguage, type DraftStep } from './setupDraft'
import StepCard from './StepCard.vue'

const props = defineProps<{ done: () => Promise<void> }>()
const emit = defineEmits<{ back: [to: DraftStep] }>()

const faresShown = 10
const { t } = useI18n()
const draft = useWorkingDraft()

const summary = useResource(async (signal) => {
  const [network, currency, stations, services, fares] = await Promise.all([
    draft.get('network', undefined, signal),
    draftCurrency(signal),
    draft.list('stations', { limit: 200 }, signal),
    draft.list('services', { limit: 2 }, signal),
    draft.list('fares', { limit: faresShown, sort: '-amount' }, signal),
  ])
  const nameOf = (code?: string) => stations.items.find(({ key }) => key === code)?.name ?? code
  const rows = fares.items.map(({ from, to, amount }) => ({ trip: `${nameOf(from)} → ${nameOf(to)}`, amount: money({ amount, ...currency }) }))
  const runs = services.items.map(({ numbers, stops }) => `${numbers.join('/')} ${nameOf(stops[0]?.station)} ${shownTime(stops[0]?.depart)} → ${nameOf(stops.at(-1)?.station)}`)
  return { network, stations: stations.total, services: services.total > runs.length ? String(services.total) : runs.join('\n'), fares: draft.current?.feed ? [] : rows, moreFares: fares.total - rows.length }
})

const activation = useAsyncAction(async () => {
  await saveDefaultLanguage()
  await draft.activate({ comment: t('c.setup.title') })
  await props.done()
})
const redo = useAsyncAction(async () => {
  await clearTimetable()
  emit('back', 'timetable')
})
</script>

<template>
  <StepCard :heading="$t('c.setup.review.heading')" :text="$t('c.setup.review.text')">
    <AsyncContent v-slot="{ data }" :of="summary">
      <div class="space-y-5">
        <UiNotice v-if="draft.current?.feed">{{ $t('c.setup.review.fromFeed') }}</UiNotice>
        <DetailList
          :items="[
            { id: 'name', label: $t('c.setup.operator.name') },
            { label: $t('c.setup.operator.currency'), value: data.network.currency },
            { label: $t('c.setup.operator.zone'), value: data.network.zone },
            ...(data.network.country ? [{ label: $t('c.setup.operator.country'), value: countryName(data.network.country, locale) }] : []),
            ...(data.network.preset ? [{ label: $t('c.setup.preset.label'), value: $t(`c.setup.preset.names.${data.network.preset}`) }] : []),
            { label: $t('c.setup.review.stations'), value: data.stations },
            { id: 'services', label: $t('c.setup.review.services') },
          ]"
        >
          <template #name>
            {{ data.network.name }}
            <button type="button" class="link ms-2" @click="emit('back', 'operator')">{{ $t('c.setup.review.change') }}</button>
          </template>
          <template #services><span class="whitespace-pre-line">{{ data.services }}</span></template>
        </DetailList>
        <div v-if="data.fares.length > 0" class="max-w-xl">
          <DataTable
            :label="$t('c.setup.review.fares')"
            :rows="data.fares"
            :columns="[{ id: 'trip', header: $t('c.setup.review.trip') }, { id: 'amount', header: $t('c.setup.review.amount'), numeric: true }]"
          />
          <p v-if="data.moreFares > 0" class="mt-2 text-sm text-muted">{{ $t('c.setup.review.moreFares', { count: data.moreFares }) }}</p>
        </div>
        <UiProblem :problem="activation.problem.value ?? redo.problem.value" />
        <div class="flex flex-wrap gap-3">
          <UiButton variant="primary" :pending="activation.pending.value" :disabled="redo.pending.value" @click="activation.run">{{ $t('c.setup.review.action') }}</UiButton>
          <UiButton :pending="redo.pending.value" :disabled="activation.pending.value" @click="redo.run">{{ $t('c.setup.review.redo') }}</UiButton>
        </div>
      </div>
    </AsyncContent>
  </StepCard>
</template>
