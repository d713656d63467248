<script setup lang="ts">
// A ticket's pass and fare, and the extras and discounts that its price includes.
import type { Ticket } from '@/api/types'
import { money } from '@/i18n/format'
import { groupedExtras } from './extraChoice'
import { countedName, discountName, nameOf, productText as pt } from './productText'

defineProps<{ ticket: Pick<Ticket, 'product' | 'pass' | 'extras' | 'discounts' | 'non_refundable'> }>()
</script>

<template>
  <ul v-if="ticket.product || ticket.pass || ticket.extras || ticket.discounts || ticket.non_refundable" class="flex flex-wrap gap-1.5 text-sm wrap-anywhere *:rounded-full *:px-2.5 *:py-0.5">
    <li v-for="sold in [ticket.pass, ticket.product].filter((each) => each !== undefined)" :key="sold.code" class="bg-rail-soft font-semibold text-rail-deep">{{ nameOf(sold) }}</li>
    <li v-for="extra in groupedExtras(ticket.extras)" :key="extra.code" class="bg-paper">
      {{ countedName(nameOf(extra), extra.count) }}<template v-if="extra.price.amount"> · {{ money(extra.price) }}</template>
    </li>
    <li v-for="{ kind, amount } in ticket.discounts" :key="kind" class="bg-paper">{{ discountName(kind) }} · −{{ money(amount) }}</li>
    <li v-if="ticket.non_refundable?.amount" class="w-full px-0! text-muted">{{ pt('refund.nonRefundable', { amount: money(ticket.non_refundable) }) }}</li>
  </ul>
</template>
