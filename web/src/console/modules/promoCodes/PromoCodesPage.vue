<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { useI18n } from 'vue-i18n'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { dayText, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { confirmAction } from '../../composables/confirm'
import { toast } from '../../composables/toast'
import { useFormat } from '../../composables/useFormat'
import { useList } from '../../composables/useList'
import ActionMenu, { type MenuAction } from '../../ui/ActionMenu.vue'
import type { Column } from '../../ui/column'
import ConsolePage from '../../ui/ConsolePage.vue'
import DataTable from '../../ui/DataTable.vue'
import FormField from '../../ui/FormField.vue'
import StatusTag from '../../ui/StatusTag.vue'
import { promoCodeApi, type PromoCode } from './api'
import PromoCodeDialog from './PromoCodeDialog.vue'

const { t } = useI18n()
const format = useFormat()
const access = useAccessStore()
const creating = ref(false)
const editing = shallowRef<PromoCode>()

const list = useList({ filters: { q: '' }, load: ({ q, cursor }, signal) => promoCodeApi.list(q, Number(cursor), signal) })
const typed = ref(list.filters.q)
watch(() => list.filters.q, (q) => (typed.value = q))

const columns = computed<Column<PromoCode>[]>(() => [
  { id: 'code', header: t('c.promoCodes.code') },
  { id: 'discount', header: t('c.promoCodes.discount') },
  { id: 'validity', header: t('c.promoCodes.validity'), secondary: true },
  { id: 'uses', header: t('c.promoCodes.uses'), numeric: true },
  { id: 'actions', header: t('c.ui.actions') },
])
const tones = { active: 'good', scheduled: 'neutral', used_up: 'warn', expired: 'neutral', disabled: 'danger' } as const

function rangeText(text: (end: string) => string, from?: string, until?: string): string | undefined {
  if (from && until) return `${text(from)} – ${text(until)}`
  return from ? t('c.promoCodes.since', { from: text(from) }) : until && t('c.promoCodes.until', { until: text(until) })
}

function done(message: string): void {
  creating.value = false
  editing.value = undefined
  toast(t(message))
  void list.reload()
}

async function disable(code: string): Promise<void> {
  const action = t('c.promoCodes.disable')
  const confirmation = { heading: `${action} · ${code}`, text: t('c.promoCodes.disableText'), action, danger: true }
  if (await confirmAction({ ...confirmation, run: () => promoCodeApi.disable(code) })) await list.reload()
}

const enabling = useAsyncAction(async (code: string): Promise<void> => {
  await promoCodeApi.enable(code)
  done('c.promoCodes.enabled')
})

const actionsOf = (promo: PromoCode): (MenuAction | false)[] => [
  access.may('editPromoCode') && { text: t('c.promoCodes.edit'), run: () => (editing.value = promo) },
  promo.status === 'disabled'
    ? access.may('enablePromoCode') && { text: t('c.promoCodes.enable'), run: () => enabling.run(promo.code) }
    : access.may('disablePromoCode') && { text: t('c.promoCodes.disable'), run: () => disable(promo.code), danger: true },
]
</script>

<template>
  <ConsolePage :description="t('c.promoCodes.description')">
    <template #actions>
      <UiButton v-if="access.may('createPromoCode')" variant="primary" @click="creating = true">{{ t('c.promoCodes.create') }}</UiButton>
    </template>
    <UiProblem :problem="enabling.problem.value" />
    <form role="search" :aria-label="t('c.promoCodes.title')" class="flex items-end gap-3" @submit.prevent="list.filters.q = typed.trim()">
      <FormField v-model="typed" :label="t('c.promoCodes.code')" type="search" autocomplete="off" maxlength="64" class="max-w-xs flex-1" />
      <UiButton type="submit">{{ t('c.ui.search') }}</UiButton>
    </form>
    <DataTable :label="t('c.promoCodes.title')" :columns="columns" :list="list" :row-key="(row) => row.code" :empty-heading="t('c.promoCodes.empty')" :empty-text="t('c.promoCodes.emptyText')">
      <template #code="{ row }">
        <span class="block min-w-[10ch] font-mono font-medium wrap-anywhere max-sm:text-sm">{{ row.code }}</span>
        <StatusTag :tone="tones[row.status]">{{ t(`c.promoCodes.statuses.${row.status}`) }}</StatusTag>
      </template>
      <template #discount="{ row }">
        {{ row.amount_off ? t('c.promoCodes.amountOff', { amount: money(row.amount_off) }) : t('c.promoCodes.percentOff', { percent: row.percent_off }) }}
        <span v-if="row.minimum_total" class="block text-sm text-muted">{{ t('c.promoCodes.minimum', { amount: money(row.minimum_total) }) }}</span>
      </template>
      <template #validity="{ row }">
        {{ rangeText(format.dateTime, row.valid_from, row.valid_until) ?? t('c.promoCodes.always') }}
        <span v-if="row.first_travel_date || row.last_travel_date" class="block text-sm text-muted">
          {{ t('c.promoCodes.travel', { range: rangeText(dayText, row.first_travel_date, row.last_travel_date) }) }}
        </span>
      </template>
      <template #uses="{ row }">
        {{ row.max_uses ? t('c.promoCodes.usesOf', { uses: format.number(row.uses), max: format.number(row.max_uses) }) : format.number(row.uses) }}
        <span v-if="row.unpaid_uses" class="block text-sm text-muted">{{ t('c.promoCodes.unpaid', { count: format.number(row.unpaid_uses) }) }}</span>
        <span v-if="row.max_uses_per_account" class="block text-sm text-muted max-sm:hidden">{{ t('c.promoCodes.perAccount', { count: format.number(row.max_uses_per_account) }) }}</span>
      </template>
      <template #actions="{ row }">
        <ActionMenu v-if="actionsOf(row).some(Boolean)" compact :label="`${t('c.ui.actions')}: ${row.code}`" :actions="actionsOf(row)" />
      </template>
    </DataTable>
    <PromoCodeDialog v-if="creating" @done="done('c.promoCodes.created')" @close="creating = false" />
    <PromoCodeDialog v-if="editing" :promo="editing" @done="done('c.ui.saved')" @close="editing = undefined" />
  </ConsolePage>
</template>
