<script setup lang="ts">
import PageSection from '@/console/ui/PageSection.vue'
import { ledgerAmount } from '../../shared/ledgerMoney'
import type { Summary } from './api'

defineProps<{ low: NonNullable<Summary['low_balances']> }>()
</script>

<template>
  <PageSection :heading="$t('a.dashboard.lowBalances')" flush>
    <template v-if="low.total > low.users.length" #actions>
      <RouterLink to="/users" class="link">{{ $t('a.dashboard.lowTotal', { count: low.total }) }}</RouterLink>
    </template>
    <p v-if="!low.total" class="p-4 text-muted">{{ $t('a.dashboard.noLowBalances') }}</p>
    <ul v-else class="py-1">
      <li v-for="each in low.users" :key="each.user">
        <RouterLink :to="`/users/${encodeURIComponent(each.user)}`" class="flex justify-between gap-3 px-4 py-2 -outline-offset-3 hover:bg-paper">
          <span class="truncate">{{ each.user }}</span>
          <span class="shrink-0"><b class="text-warn">{{ ledgerAmount(each.balance) }}</b> <span class="text-sm text-muted">{{ $t('a.dashboard.below', { amount: ledgerAmount(each.low_balance) }) }}</span></span>
        </RouterLink>
      </li>
    </ul>
  </PageSection>
</template>
