<script setup lang="ts">
// One user's balance and this month's use.
import { computed } from 'vue'
import { useFormat } from '@/console/composables/useFormat'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import StatTile from '@/console/ui/StatTile.vue'
import { useLive } from '../../shared/live'
import { useMembership, type Membership } from '../../shared/membership'
import { ledgerAmount } from '../../shared/ledgerMoney'
import { getStatistics } from '../reports/api'
import { getMember } from '../users/api'
import { rootOf, userQueryOf, type Payer } from './api'
import { useDays } from './useDays'

const { payer } = defineProps<{ payer: Payer }>()

const format = useFormat()
const { today, zone, instants } = useDays()
const month = { from: `${today.slice(0, 8)}01`, until: today }
const member = payer.isOwn ? useMembership() : useResource<Membership | null>((signal) => getMember(payer.user, signal))
const usage = useResource((signal) => getStatistics(rootOf(payer), { ...userQueryOf(payer), ...instants(month), zone }, signal))
const used = computed(() => usage.data && (usage.data.rows[0] ?? { tasks: 0, fee: '0', fare: '0' }))
const isLow = computed(() => Number(member.data?.balance) < Number(member.data?.low_balance))
if (!payer.isOwn) useLive(['money'], member.reload, 1_000)
useLive(['money'], usage.reload, 10_000)
</script>

<template>
  <AsyncContent v-slot="{ data }" :of="member">
    <div v-if="data" class="grid grid-cols-2 gap-3 lg:grid-cols-4">
      <StatTile :label="$t('a.billing.balance')" :value="ledgerAmount(data.balance)" :tone="Number(data.balance) < 0 ? 'danger' : isLow ? 'warn' : undefined">
        {{ $t('a.billing.warnsBelow', { amount: ledgerAmount(data.low_balance) }) }}
      </StatTile>
      <StatTile :label="$t('a.billing.held')" :value="ledgerAmount(data.held)">{{ $t('a.billing.heldText') }}</StatTile>
      <StatTile :label="$t('a.billing.credit')" :value="ledgerAmount(data.credit)">{{ $t('a.billing.creditText') }}</StatTile>
      <StatTile v-if="used" :label="$t('a.billing.monthFees')" :value="ledgerAmount(used.fee)" :to="{ path: '/reports', query: { report: 'revenue', ...month, ...userQueryOf(payer) } }">
        {{ $t('a.billing.monthUse', { tasks: format.number(used.tasks), fares: ledgerAmount(used.fare) }) }}
      </StatTile>
    </div>
  </AsyncContent>
</template>
