<script setup lang="ts">
// What a request would do, with a link to its order or shift.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import type { Approval } from './api'

const { approval } = defineProps<{ approval: Approval }>()

const { t, te } = useI18n()
const access = useAccessStore()
const what = computed(() => {
  const { operation, kind, target } = approval
  const key = `c.approvals.operations.${operation === 'setBalance' && kind !== 'goodwill' ? 'lowerBalance' : operation}`
  return te(key) ? t(key, { target }) : t(`c.approvals.kinds.${kind}`)
})
const reason = computed(() => {
  const key = `c.orders.waiver.reasons.${approval.reason}`
  return !['issueVoucher', 'changeFunds'].includes(approval.operation) && /^[a-z_]+$/.test(approval.reason ?? '') && te(key) ? t(key) : approval.reason
})
const promo = computed(() => {
  const { percent_off, amount_off, max_uses } = approval
  const discount = amount_off ? money(amount_off) : percent_off && `${percent_off}%`
  return discount && t('c.approvals.promo', { discount, uses: max_uses ?? t('c.approvals.unlimited') })
})
const link = computed(() => {
  const { operation, target } = approval
  if (!target) return undefined
  if (operation === 'settlePayout') return access.may('listPayouts') ? { to: '/payouts', text: t('c.finance.payouts.title') } : undefined
  if (operation === 'transferCash') return access.may('getShift') ? { to: `/shifts/${target}`, text: t('c.counter.shift.number', { id: target }) } : undefined
  const isOfOrder = ['returnFee', 'waiveFee', 'correctTender'].includes(operation)
  return isOfOrder && access.may('getAnyBooking') ? { to: `/orders/${target}`, text: t('c.finance.openOrder') } : undefined
})
</script>

<template>
  <span class="block font-medium">{{ what }}</span>
  <span v-if="promo" class="block">{{ promo }}</span>
  <span v-if="reason" class="block wrap-anywhere">{{ reason }}</span>
  <RouterLink v-if="link" :to="link.to" class="link">{{ link.text }}</RouterLink>
</template>
