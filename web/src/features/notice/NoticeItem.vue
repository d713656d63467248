<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Notice } from '@/api/types'
import { orderLegs } from '@/features/order/orderLegs'
import { duration, instantText, money } from '@/i18n/format'
import { placeName } from '@/i18n/placeName'
import { useOrderStore } from '@/stores/orders'
import { useSettingsStore } from '@/stores/settings'

const { notice } = defineProps<{ notice: Notice; fresh: boolean }>()

const { t } = useI18n()
const orders = useOrderStore()
const store = useSettingsStore()

// An order that is known is called by where it goes.
const order = computed(() => {
  const known = orders.byId.get(notice.order_id)
  const legs = known ? orderLegs(known) : []
  return legs.map(({ service, from, to }) => `${service} ${placeName(from)} → ${placeName(to)}`).join(' · ') || t('notice.order')
})
const details = computed(() => {
  const early = notice.early_minutes && t('notice.early', { delay: duration(notice.early_minutes) })
  const delay = notice.delay_minutes ? t('notice.late', { delay: duration(notice.delay_minutes) }) : t('notice.onTime')
  return [notice.kind === 'delayed' && (early || delay), notice.fee_free && t('leg.feeFree')].filter(Boolean).join(' ')
})
</script>

<template>
  <li class="pt-3">
    <p>
      <span v-if="fresh" class="me-1 rounded-full bg-stripe px-2 py-0.5 text-sm font-medium text-on-stripe">{{ $t('notice.fresh') }}</span>
      {{ $t(`notice.kinds.${notice.kind}`) }}
      {{ details }}
      {{ notice.returned.amount ? $t('notice.returned', { amount: money(notice.returned) }) : '' }}
      <span class="text-sm whitespace-nowrap text-muted">{{ instantText(notice.at, store.settings?.zone) }}</span>
    </p>
    <RouterLink :to="{ name: 'order', params: { id: notice.order_id } }" class="inline-flex min-h-11 items-center text-sm text-rail underline underline-offset-4">
      {{ order }}
    </RouterLink>
  </li>
</template>
