<script setup lang="ts">
import { shallowRef } from 'vue'
import { staffApi } from '@/api/staff'
import type { Payouts, Reversal } from '@/api/types'
import { useAsyncAction } from '@/composables/useAsyncAction'
import { clockTime, dayOf, dayText, money } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { first } = defineProps<{ first: Pick<Payouts, 'reversals' | 'next_reversals_cursor'> }>()

const reversals = shallowRef(first.reversals)
const cursor = shallowRef(first.next_reversals_cursor)
const more = useAsyncAction(async () => {
  const next = await staffApi.reversals(cursor.value ?? undefined)
  reversals.value = [...reversals.value, ...next.reversals]
  cursor.value = next.next_reversals_cursor
})
const needsResponse = ({ status }: Reversal) => status === 'open' || status === 'inquiry'
</script>

<template>
  <section class="space-y-3 pt-4">
    <h2 class="text-xl font-semibold">{{ $t('staff.reversal.heading') }}</h2>
    <ul class="space-y-3">
      <li v-for="one in reversals" :key="one.reference" class="card p-5">
        <h3 class="text-lg font-semibold">{{ money(one.total) }} · {{ $t(`staff.reversal.kinds.${one.kind}`) }}</h3>
        <p class="mt-2" :class="{ 'text-danger': needsResponse(one) }">{{ $t(`staff.reversal.statuses.${one.status}`) }}</p>
        <p class="mt-2 wrap-anywhere text-muted">
          {{ dayText(dayOf(one.updated_at)) }} {{ clockTime(one.updated_at) }} · {{ one.reference }} {{ one.reason }}
          <RouterLink :to="{ name: 'staff-orders', params: { id: one.order_id } }" class="text-rail underline underline-offset-4">
            {{ $t('order.heading') }}
          </RouterLink>
        </p>
      </li>
    </ul>
    <UiProblem :problem="more.problem.value" />
    <UiButton v-if="cursor" :pending="more.pending.value" @click="more.run()">{{ $t('order.more') }}</UiButton>
  </section>
</template>
