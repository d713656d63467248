<script setup lang="ts">
// The page of a rule set: ?id=KEY edits one, ?copy=KEY starts from one, and neither starts afresh, for ?product=CODE if given.
import { useRoute } from 'vue-router'
import { useResource } from '@/console/composables/useResource'
import AsyncContent from '@/console/ui/AsyncContent.vue'
import { useWorkingDraft } from '../../catalog/workingDraft'
import PricingPage from '../PricingPage.vue'
import { nameOf, providePricing } from '../context'
import RuleSetForm from './RuleSetForm.vue'
import { nextRuleId } from './ruleStatus'

providePricing()
const route = useRoute()
const draft = useWorkingDraft()

const rules = useResource(
  async (signal) => {
    const { fullPath, query } = route
    const key = String(query['id'] ?? query['copy'] ?? '')
    const [original, all, festivals, products] = await Promise.all([key ? draft.get('rule-sets', key, signal) : undefined, draft.all('rule-sets', {}, signal), draft.all('festivals', {}, signal), draft.all('products', {}, signal)])
    const withTerms = products.filter(({ kind = 'fare' }) => kind === 'fare' || kind === 'pass').map((each) => ({ value: each.key, text: nameOf(each) }))
    return { fullPath, original, isCopy: query['id'] === undefined, newId: nextRuleId(all), festivals: festivals.map(({ name = '' }) => name), products: withTerms, product: withTerms.find(({ value }) => value === query['product']) }
  },
  { watch: () => route.query['copy'] },
)
</script>

<template>
  <PricingPage :heading="rules.data?.isCopy ? $t('c.pricing.rules.add') : rules.data?.original?.name" :back="{ to: '/catalog/rules', text: $t('c.pricing.rules.title') }">
    <AsyncContent v-slot="{ data }" :of="rules">
      <RuleSetForm :key="[data.fullPath, data.original?.etag].join()" :original="data.original" :is-copy="data.isCopy" :new-id="data.newId" :festivals="data.festivals" :products="data.products" :product="data.product" @reload="rules.reload" />
    </AsyncContent>
  </PricingPage>
</template>
