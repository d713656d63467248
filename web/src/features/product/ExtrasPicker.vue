<script setup lang="ts">
// The extras of one passenger. `taken` are the units that the rest of the party has chosen.
import { computed } from 'vue'
import { money } from '@/i18n/format'
import { isSelectable, unitsOf, type ExtraCounts, type ListedExtra } from './extraChoice'
import { extraIcons } from './extraIcons'
import { isForType } from './productStore'
import { descriptionOf, nameOf, productText as pt } from './productText'

const { offers, passengerType, taken } = defineProps<{ offers: readonly ListedExtra[]; passengerType: string; label: string; taken?: ExtraCounts }>()
const counts = defineModel<ExtraCounts>({ required: true })

const rows = computed(() =>
  offers
    .filter((offer) => isSelectable(offer) && isForType(offer, passengerType))
    .map((offer) => {
      const count = unitsOf(counts.value, offer.code)
      const free = offer.available === undefined ? undefined : Math.max(offer.available - unitsOf(taken, offer.code), 0)
      return { offer, count, free, max: Math.max(Math.min(offer.per_ticket_max, free ?? Infinity), count) }
    }),
)

const priceText = ({ percent, price }: ListedExtra): string => [percent && pt('extras.share', { percent }), price.amount && money(price)].filter(Boolean).join(' + ') || pt('extras.free')

const set = (code: string, count: number): void => void (counts.value = { ...counts.value, [code]: count })
</script>

<template>
  <div role="group" :aria-label="label" class="divide-y divide-line">
    <label v-for="{ offer, count, free, max } in rows" :key="offer.code" class="flex min-h-12 items-center gap-3 py-1.5" :class="max ? 'cursor-pointer' : 'text-muted'">
      <component :is="extraIcons[offer.category]" class="size-5 shrink-0 text-muted" aria-hidden="true" />
      <span class="min-w-0 grow leading-snug wrap-anywhere">
        <span class="font-medium">{{ nameOf(offer) }}</span> · <span class="inline-block">{{ priceText(offer) }}</span>
        <span class="block text-sm text-muted empty:hidden">{{ descriptionOf(offer) }}</span>
        <span v-if="free !== undefined" class="block text-sm" :class="free ? 'text-muted' : 'font-medium'">{{ free ? pt('extras.left', { count: free }) : pt('extras.full') }}</span>
      </span>
      <span class="flex shrink-0 justify-end" :class="{ 'w-18': offer.per_ticket_max > 1 }">
        <input v-if="offer.per_ticket_max === 1" type="checkbox" :checked="count > 0" :disabled="!max" class="size-6 accent-rail" @change="set(offer.code, count ? 0 : 1)" />
        <select v-else :value="count" :disabled="!max" :aria-label="pt('extras.quantity', { name: nameOf(offer) })" class="control" @change="set(offer.code, Number(($event.target as HTMLSelectElement).value))">
          <option v-for="n in max + 1" :key="n" :value="n - 1">{{ n - 1 }}</option>
        </select>
      </span>
    </label>
  </div>
</template>
