<script setup lang="ts">
import { shallowRef } from 'vue'
import { staffApi } from '@/api/staff'
import type { Payouts } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import PayoutCard from '@/features/staff/PayoutCard.vue'
import ReversalList from '@/features/staff/ReversalList.vue'
import UiButton from '@/ui/UiButton.vue'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const page = shallowRef<Payouts>()
const { problem, pending, load } = useLoad(async () => {
  const next = await staffApi.payouts(page.value?.next_cursor ?? undefined)
  page.value = { ...next, payouts: [...(page.value?.payouts ?? []), ...next.payouts] }
})
void load()

function settled(id: string) {
  if (page.value) page.value = { ...page.value, payouts: page.value.payouts.filter(({ payout_id }) => payout_id !== id) }
}
</script>

<template>
  <div class="space-y-5">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t('staff.payout.heading') }}</h1>
    <p class="text-muted">{{ $t('staff.payout.text') }}</p>
    <UiProblem v-if="problem" :problem="problem" :retry="load" />
    <UiLoading v-if="!page && !problem" :label="$t('common.loading')" :rows="2" />
    <UiEmpty v-if="page && !page.payouts.length" :heading="$t('staff.payout.none')" :text="$t('staff.payout.noneText')" />
    <ul v-if="page" class="space-y-3">
      <li v-for="payout in page.payouts" :key="payout.payout_id">
        <PayoutCard :payout="payout" @settled="settled(payout.payout_id)" />
      </li>
    </ul>
    <UiButton v-if="page?.next_cursor" :pending="pending" @click="load()">{{ $t('order.more') }}</UiButton>
    <ReversalList v-if="page?.reversals.length" :first="page" />
  </div>
</template>
