<script setup lang="ts">
// The pass or gift card of an order. `holder` replaces the masked one.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Money, OrderCard } from '@/api/types'
import { ridesText, scopeRows, validityText } from '@/features/card/cardText'
import { nameOf, productText as pt } from '@/features/product/productText'
import { money } from '@/i18n/format'
import { useFormat } from '../../composables/useFormat'
import DetailList from '../../ui/DetailList.vue'

const props = defineProps<{ card: OrderCard; price: Money; holder?: { name: string; document_number: string } }>()

const { t } = useI18n()
const format = useFormat()
const items = computed(() => {
  const { card } = props
  const holder = props.holder ?? card.holder
  return [
    { label: pt('card.holder'), value: holder && [holder.name || t('c.orders.erased'), holder.document_number].filter(Boolean).join(' · ') },
    { label: t('c.counter.card.valid'), value: validityText(card) },
    { label: t('c.counter.card.rides'), value: card.kind === 'pass' ? ridesText(card) : undefined },
    ...(card.scope ? scopeRows(card.scope) : []).map(({ label, text }) => ({ label, value: text })),
    { label: t('c.counter.card.refundableUntil'), value: card.kind === 'gift_card' ? format.dateTime(card.refundable_until) : undefined },
  ]
})
</script>

<template>
  <p class="mb-2 flex justify-between gap-4 font-semibold"><span class="min-w-0 wrap-anywhere">{{ nameOf(card) }}</span> {{ money(price) }}</p>
  <DetailList :items="items" />
</template>
