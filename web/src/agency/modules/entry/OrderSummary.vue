<script setup lang="ts">
// Everything that a task will be sent with, for its confirmation.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { yuan } from '@/agency/shared/yuan'
import DetailList from '@/console/ui/DetailList.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Order } from './api'
import { draftFrom, hasPassengers, hasTrip } from './draft'
import { passengerText, segmentText } from './orderText'
import { useOwnTerminals } from './useOwnTerminals'

const { order } = defineProps<{ order: Order }>()
const { t } = useI18n()
const terminals = useOwnTerminals()
const draft = computed(() => draftFrom(order, 'rail'))

function terminalName(id: string): string {
  const known = terminals.data?.find(({ terminal_id: each }) => each === id)
  return known ? `${known.office} ${known.pid}` : id
}

const items = computed(() => {
  const { type, kind, mode, segments, passengers, ...rest } = draft.value
  const chosen = rest.terminals.map(terminalName).join(', ') || rest.group
  return [
    { label: t('a.ui.operation'), value: `${t(`a.ui.types.${type}`)} · ${t(`a.ui.kinds.${kind}`)}` },
    { label: t('a.entry.form.pnr'), value: rest.pnr },
    ...(hasTrip(type) ? segments : []).map((each, i) => ({ label: t('a.entry.form.segment', { n: i + 1 }), value: segmentText(each) })),
    ...(hasPassengers(type) ? passengers : []).map((each, i) => ({
      label: t('a.entry.form.passenger', { n: i + 1 }),
      value: passengerText(each, kind === 'air' && type === 'book_pnr'),
    })),
    { label: t('a.entry.form.contact'), value: rest.contact },
    { label: t('a.entry.form.grantee'), value: rest.grantee },
    { label: t('a.entry.form.maxFare'), value: rest.maxFare && yuan(rest.maxFare) },
    { label: t('a.entry.form.extra'), value: rest.extra && JSON.stringify(order.params['extra']) },
    { label: t('a.ui.office'), value: rest.office },
    { label: t('a.ui.terminal'), value: [t(`a.entry.terminals.modes.${mode}`), chosen].filter(Boolean).join(' · ') },
    { label: t('a.entry.form.priority'), value: rest.priority === '3' ? '' : t(`a.entry.priorities.${rest.priority}`) },
  ]
})
</script>

<template>
  <div class="space-y-3">
    <p>{{ t(`a.entry.confirm.effects.${order.type}`) }}</p>
    <DetailList :items="items" class="rounded-lg border border-line bg-paper p-3" />
    <UiNotice v-if="draft.mode === 'all'" tone="warn">{{ t('a.entry.confirm.everyTerminal', { n: draft.terminals.length }) }}</UiNotice>
  </div>
</template>
