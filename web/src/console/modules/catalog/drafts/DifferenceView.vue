<script setup lang="ts">
// How two catalogs differ, part by part.
import { computed, reactive } from 'vue'
import { useI18n } from 'vue-i18n'
import UiButton from '@/ui/UiButton.vue'
import { useFormat } from '../../../composables/useFormat'
import EditTag from '../EditTag.vue'
import type { Difference } from '../types'

type Item = Difference['fares']['items'][number]

const { difference } = defineProps<{ difference: Difference }>()

const step = 25
const { t, te, locale } = useI18n()
const format = useFormat()
const shownCounts = reactive<Record<string, number>>({})

const word = (name: string) => (te(`c.catalog.difference.words.${name}`) ? t(`c.catalog.difference.words.${name}`) : name)
// Products are listed one by one.
const others = computed(() => [...difference.network.map((name) => (name === 'name' ? 'operator' : name)), ...difference.texts.filter((name) => name !== 'products')].map(word))
const parts = computed(() =>
  (['stations', 'services', 'formations', 'fares', 'passenger_types', 'products', 'discounts', 'rules'] as const)
    .map((name) => ({ name, ...difference[name], total: difference[name].added + difference[name].changed + difference[name].removed }))
    .filter(({ total }) => total > 0),
)

// The server names fare tables in English: "rate: second (G)".
const fareName = (name: string) => name.replace(/^[a-z ]+(?=:|$)/, (table) => word(table.replace(' ', '_')))

const nameOf = ({ name, name_en }: Item) => (locale.value === 'en' && name_en) || name

function priceOf(part: string, percent: number | undefined, amount: number | undefined): string {
  const share = percent !== undefined && t(part === 'discounts' ? 'c.catalog.difference.off' : 'c.catalog.difference.share', { percent })
  return [share, amount !== undefined && format.money(amount)].filter(Boolean).join(' + ')
}

function detailOf(part: string, item: Item): string {
  const others = item.fields.filter((name) => name !== 'amount' && name !== 'price')
  const isPriceSame = item.change === 'changed' && others.length === item.fields.length
  const prices = isPriceSame ? [] : [priceOf(part, item.percent_before, item.amount_before), priceOf(part, item.percent_after, item.amount_after)]
  // Different stations can share a name, above all in English.
  const codes = (part === 'stations' || part === 'fares') && item.key
  return [codes, prices.filter(Boolean).join(' → '), ...others.map(word)].filter(Boolean).join(' · ')
}
</script>

<template>
  <div class="space-y-2">
    <p v-if="!parts.length && !others.length" class="text-muted">{{ $t('c.catalog.difference.none') }}</p>
    <details v-for="part in parts" :key="part.name" :open="part.total <= 8" class="rounded-lg border border-line">
      <summary class="px-3 py-2">
        <span class="me-2 font-semibold">{{ $t(`c.catalog.difference.parts.${part.name}`) }}</span>
        <template v-for="kind in ['added', 'changed', 'removed'] as const" :key="kind">
          <span v-if="part[kind]" class="me-3 inline-block text-muted">{{ $t(`c.catalog.difference.${kind}`, { count: format.number(part[kind]) }) }}</span>
        </template>
      </summary>
      <ul class="divide-y divide-line border-t border-line">
        <li v-for="(item, index) in part.items.slice(0, shownCounts[part.name] ?? step)" :key="index" class="flex flex-wrap items-center gap-x-3 px-3 py-1.5 wrap-anywhere">
          <EditTag :edit="item.change" />
          <span class="font-medium">{{ part.name === 'fares' && !item.key ? fareName(item.name) : nameOf(item) }}</span>
          <span class="text-muted">{{ detailOf(part.name, item) }}</span>
        </li>
      </ul>
      <UiButton v-if="part.items.length > (shownCounts[part.name] ?? step)" variant="quiet" @click="shownCounts[part.name] = (shownCounts[part.name] ?? step) + 8 * step">
        {{ $t('c.catalog.showMore') }}
      </UiButton>
      <p v-else-if="part.total > part.items.length" class="px-3 py-2 text-muted">{{ $t('c.catalog.notListed', { count: format.number(part.total - part.items.length) }) }}</p>
    </details>
    <p v-if="others.length">{{ $t('c.catalog.difference.others', { parts: others.join(' · ') }) }}</p>
  </div>
</template>
