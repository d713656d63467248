<script setup lang="ts">
import { ref } from 'vue'
import { staffApi } from '@/api/staff'
import type { ClosedDays } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { saveFile } from '@/features/order/saveFile'
import { dayText, money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const access = useAccessStore()
const days = ref<ClosedDays['days']>([])
const next = ref<string | null>(null)
const loaded = ref(false)

const { run: load, pending, problem } = useAsyncAction(async () => {
  const page = await staffApi.closedDays(next.value ?? undefined)
  days.value = [...days.value, ...page.days]
  next.value = page.next_cursor
  loaded.value = true
})
void load()

const { run: save, pending: saving, problem: refusal } = useAsyncAction(async () => {
  let page = await staffApi.closedDaysTable()
  const parts = [page.text]
  while (page.next) {
    page = await staffApi.closedDaysTable(page.next)
    parts.push(page.text.slice(page.text.indexOf('\n') + 1)) // without the heading row
  }
  saveFile(new Blob(parts, { type: 'text/csv' }), 'books.csv')
})
</script>

<template>
  <div class="max-w-3xl space-y-5">
    <div class="flex flex-wrap items-center justify-between gap-3">
      <h1 class="text-3xl font-semibold tracking-tight">{{ $t('staff.books.heading') }}</h1>
      <UiButton v-if="access.may('getClosedDaysCsv')" :pending="saving" @click="save()">{{ $t('staff.books.table') }}</UiButton>
    </div>
    <p class="text-muted">{{ $t('staff.books.text') }}</p>
    <UiProblem :problem="refusal" />
    <UiLoading v-if="pending && !loaded" :label="$t('common.loading')" />
    <section v-for="{ day, books } in days" :key="day" class="card p-5" :aria-label="day">
      <h2 class="mb-3 text-lg font-semibold">{{ dayText(day, 'long') }}</h2>
      <table class="w-full tabular-nums">
        <thead class="text-sm text-muted">
          <tr>
            <th class="text-start font-normal">{{ $t('staff.books.account') }}</th>
            <th class="text-end font-normal">{{ $t('staff.books.change') }}</th>
            <th class="text-end font-normal">{{ $t('staff.books.balance') }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="line in books" :key="line.account + line.balance.currency" class="border-t border-line">
            <td class="py-2">{{ $t(`staff.books.accounts.${line.account}`) }}</td>
            <td class="py-2 text-end">{{ money(line.change) }}</td>
            <td class="py-2 text-end">{{ money(line.balance) }}</td>
          </tr>
        </tbody>
      </table>
    </section>
    <UiEmpty v-if="loaded && !days.length" :heading="$t('staff.books.empty')" :text="$t('staff.books.emptyText')" />
    <UiProblem :problem="problem" :retry="load" />
    <div v-if="next" class="text-center">
      <UiButton :pending="pending" @click="load()">{{ $t('staff.logbook.older') }}</UiButton>
    </div>
  </div>
</template>
