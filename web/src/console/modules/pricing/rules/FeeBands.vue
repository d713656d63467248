<script setup lang="ts">
// The refund fees of a rule set as bands, from long before departure up to it.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { RefundRules } from '../types'
import { leadMinutes, longestFirst, parseLead } from './leadTime'

const { refund } = defineProps<{ refund: RefundRules | undefined }>()

const { t } = useI18n()

function leadText(text: string | undefined) {
  const { count = 0, unit = 'h' } = parseLead(text) ?? {}
  return t(`c.pricing.rules.lead.${unit}`, { count }, count)
}

// The deadline cuts the band that it falls into, and those after it never apply.
const bands = computed(() => {
  const all: { when: string; percent?: number }[] = []
  let before: string | undefined
  for (const { at_least, percent } of longestFirst(refund?.tiers ?? [])) {
    const isLast = leadMinutes(at_least) <= leadMinutes(refund?.last_moment)
    const from = isLast ? refund?.last_moment : at_least
    const when = leadMinutes(from) > 0 ? t('c.pricing.rules.atLeast', { time: leadText(from) }) : t('c.pricing.rules.untilDeparture')
    all.push({ when, percent })
    before = from
    if (isLast) break
  }
  return all.length && leadMinutes(before) > 0 ? [...all, { when: t('c.pricing.rules.later') }] : all
})
const look = (percent: number | undefined) => (percent === undefined || percent === 100 ? 'bg-danger-soft text-danger' : percent === 0 ? 'bg-rail-soft text-rail-deep' : 'bg-warn-soft text-warn')
</script>

<template>
  <ol v-if="bands.length" class="flex flex-wrap gap-0.5 text-sm">
    <li v-for="({ when, percent }, index) in bands" :key="index" class="flex-1 px-2 py-1 whitespace-nowrap first:rounded-s-md last:rounded-e-md" :class="look(percent)">
      <span class="block text-xs">{{ when }}</span>
      <strong>{{ percent === undefined ? $t('c.pricing.rules.noRefund') : percent === 0 ? $t('c.pricing.rules.free') : `${percent}%` }}</strong>
    </li>
  </ol>
  <span v-else class="text-muted">{{ $t('c.pricing.rules.noRefund') }}</span>
</template>
