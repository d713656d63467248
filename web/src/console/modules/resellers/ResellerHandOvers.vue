<script setup lang="ts">
// The reseller of a booking, and the refunds that it has handed to the passenger or still owes.
import type { Schemas } from '@/api/types'
import { money } from '@/i18n/format'
import { useAccessStore } from '@/stores/access'
import UiNotice from '@/ui/UiNotice.vue'
import { useFormat } from '../../composables/useFormat'

defineProps<{ reseller: NonNullable<Schemas['OrderCash']['reseller']> }>()
const access = useAccessStore()
const format = useFormat()
</script>

<template>
  <p class="wrap-anywhere">{{ $t(access.isReseller ? 'c.resellers.soldByYou' : 'c.resellers.soldBy', { name: reseller.name }) }}</p>
  <p v-for="({ at, amount }, index) in reseller.hand_overs" :key="index" class="flex justify-between gap-4">
    <span>{{ $t('c.resellers.handedOver') }} <span class="block text-sm text-muted">{{ format.dateTime(at) }}</span></span>
    <span class="font-medium" data-amount="handed-over">{{ money(amount) }}</span>
  </p>
  <UiNotice v-if="reseller.owed.amount && !access.isReseller" tone="warn">{{ $t('c.resellers.owes', { name: reseller.name, amount: money(reseller.owed) }) }}</UiNotice>
</template>
