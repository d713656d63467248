<script setup lang="ts">
import { ref, watch } from 'vue'
import { api } from '@/api/endpoints'
import { useAsyncAction } from '@/composables/useAsyncAction'
import type { Statement } from '@/api/types'
import { moneyLineName } from '@/features/itinerary/moneyLineName'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiField from '@/ui/UiField.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const settings = useSettingsStore()
const month = ref<string>()
const statement = ref<Statement>()

const { run: load, pending, problem } = useAsyncAction(async () => {
  statement.value = await api.statement(month.value)
})
watch(
  () => settings.settings?.today,
  (today) => (month.value ??= today?.slice(0, 7)),
  { immediate: true },
)
watch(month, (chosen) => chosen && void load(), { immediate: true })
</script>

<template>
  <div class="max-w-3xl space-y-5">
    <div class="flex flex-wrap items-end justify-between gap-4">
      <h1 class="text-3xl font-semibold tracking-tight">{{ $t('statement.heading') }}</h1>
      <UiField v-slot="{ id }" :label="$t('statement.month')">
        <input :id="id" v-model="month" type="month" class="control" :max="settings.settings?.today.slice(0, 7)" />
      </UiField>
    </div>
    <UiProblem :problem="problem" :retry="load" />
    <UiLoading v-if="pending && !statement" :label="$t('common.loading')" />
    <template v-if="statement">
      <dl v-for="(sum, i) in statement.totals" :key="i" class="card grid grid-cols-3 gap-4 p-5">
        <div v-for="what in ['paid', 'returned', 'fees'] as const" :key="what">
          <dt class="text-sm text-muted">{{ $t(`statement.totals.${what}`) }}</dt>
          <dd class="text-lg font-semibold tabular-nums">{{ money(sum[what]) }}</dd>
        </div>
      </dl>
      <UiNotice v-if="!statement.complete" tone="info">{{ $t('statement.incomplete') }}</UiNotice>
      <ul v-if="statement.lines.length" class="card divide-y divide-line px-5">
        <li v-for="(line, i) in statement.lines" :key="i" class="flex items-baseline gap-4 py-3">
          <span class="w-28 shrink-0 text-sm text-muted tabular-nums">{{ dayText(dayOf(line.at)) }} {{ clockTime(line.at) }}</span>
          <RouterLink :to="{ name: 'order', params: { id: line.order_id } }" class="grow underline underline-offset-4 hover:text-rail">
            {{ line.method === 'on_account' ? $t('order.onAccount') : moneyLineName(line) }}
            <template v-if="line.method && line.method !== 'on_account'"> · {{ $t(`statement.methods.${line.method}`) }}</template>
          </RouterLink>
          <span class="tabular-nums">{{ line.what === 'returned' ? '+' : '' }}{{ money({ ...line.total, amount: Math.abs(line.total.amount) }) }}</span>
        </li>
      </ul>
      <UiEmpty v-else :heading="$t('statement.empty')" />
    </template>
  </div>
</template>
