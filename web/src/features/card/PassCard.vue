<script setup lang="ts">
// A pass with its terms and, once it is paid, its barcode. The saved barcode is shown until the server has answered.
import { computed, ref, watch } from 'vue'
import type { Order, OrderCard } from '@/api/types'
import { useLoad } from '@/composables/useLoad'
import { savedPassBarcode } from '@/features/offline/savedTrips'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt, nameOf } from '@/features/product/productText'
import CodePicture from '@/features/ticket/CodePicture.vue'
import { fetchPassBarcode } from '@/features/ticket/fetchBarcode'
import { shownStatus } from '@/features/trip/bookingSummary'
import UiDialog from '@/ui/UiDialog.vue'
import { refundText, ridesText, scopeRows, spentText, validityText } from './cardText'

const { order, card } = defineProps<{ order: Order; card: OrderCard; isBlocked?: boolean }>()

const isPaid = computed(() => order.status === 'TICKETED')
const isLive = computed(() => isPaid.value || order.status === 'RESERVED')
const saved = useLoad(() => savedPassBarcode(order.order_id))
const { data: fresh, problem, load } = useLoad(() => fetchPassBarcode(order.order_id))
const svg = computed(() => fresh.value ?? saved.data.value)
watch(isPaid, (paid) => paid && void Promise.all([saved.load(), load()]), { immediate: true })

const products = useProductStore()
if (!products.catalog) void products.load()
const hint = computed(() => pt(products.find(card.code)?.without_reservation ? 'card.passHintWithoutReservation' : 'card.passHint'))

const large = ref(false)
const codeLabel = computed(() => pt('card.code', { name: card.holder?.name }))
const rows = computed(() => [
  { label: pt('card.holder'), text: [card.holder?.name, card.holder?.document_number].filter(Boolean).join(' ') },
  { label: pt('card.valid'), text: validityText(card) },
  ...(card.scope ? scopeRows(card.scope) : []),
])
</script>

<template>
  <article class="overflow-hidden rounded-2xl border bg-card" :class="isPaid ? 'border-rail/40' : 'border-line'" :aria-label="nameOf(card)">
    <header v-if="isLive" class="flex items-center justify-between gap-3 bg-rail-soft px-5 py-2 text-rail-deep">
      <span class="text-lg font-semibold">{{ ridesText(card) }}</span>
      <span v-if="!isBlocked" class="text-sm font-medium">{{ spentText(card) ?? $t(`ticket.status.${shownStatus(order)}`) }}</span>
    </header>
    <p v-if="card.test" class="bg-warn-soft px-5 py-1 text-sm font-semibold text-warn">{{ pt('card.test') }}</p>
    <div class="flex gap-5 p-5 max-sm:flex-col">
      <div class="min-w-0 grow space-y-3">
        <dl class="space-y-2 wrap-anywhere">
          <div v-for="{ label, text } in rows" :key="label">
            <dt class="text-sm text-muted">{{ label }}</dt>
            <dd>{{ text }}</dd>
          </div>
        </dl>
        <p v-if="isLive" class="text-sm text-muted">{{ refundText(card) }}</p>
      </div>
      <div v-if="isPaid" class="flex shrink-0 items-center gap-x-5 gap-y-2 sm:w-44 sm:flex-col sm:text-center">
        <button v-if="problem && !svg" type="button" class="size-32 shrink-0 rounded-lg p-2 text-sm text-muted underline ring-1 ring-line" @click="load">{{ $t('ticket.codeFailed') }}</button>
        <button v-else type="button" :disabled="!svg" class="w-32 shrink-0 overflow-hidden rounded-lg bg-white pb-1 text-sm text-rail ring-1 ring-line hover:ring-rail" @click="large = true">
          <CodePicture :svg="svg ?? ''" :label="codeLabel" class="aspect-square p-2" />
          <span class="mt-1 block">{{ $t('ticket.enlarge') }}</span>
        </button>
        <p v-if="!isBlocked" class="text-sm text-muted">{{ hint }}</p>
      </div>
    </div>
    <UiDialog v-if="large && svg" :heading="$t('ticket.atGate')" @close="large = false">
      <CodePicture :svg="svg" :label="codeLabel" class="mx-auto aspect-square max-h-[60dvh] rounded-xl p-4" />
      <p class="mt-5 text-center text-lg">{{ nameOf(card) }} · {{ card.holder?.name }}</p>
    </UiDialog>
  </article>
</template>
