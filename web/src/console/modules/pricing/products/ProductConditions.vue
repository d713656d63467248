<script setup lang="ts">
// Who may buy a product, where and when. A gift card has no conditions about travel.
import { usePricing } from '../context'
import CheckGroup from '../form/CheckGroup.vue'
import KindsInput from '../form/KindsInput.vue'
import ListInput from '../form/ListInput.vue'
import NumberInput from '../form/NumberInput.vue'
import TextInput from '../form/TextInput.vue'
import type { Product, ProductKind } from '../types'
import { useOptions } from '../useOptions'

defineProps<{ kind: ProductKind }>()
const product = defineModel<Product>({ required: true })

const pricing = usePricing()
const options = useOptions()
const endsEarly = (from?: string, until?: string) => from !== undefined && until !== undefined && until < from
</script>

<template>
  <template v-if="kind !== 'gift_card'">
    <div class="grid gap-3 sm:grid-cols-2">
      <KindsInput v-model="product.kinds" path="kinds" />
      <ListInput v-model="product.numbers" path="numbers" :label="$t('c.pricing.numbers')" :hint="$t('c.pricing.patternHint')" />
    </div>
    <CheckGroup v-model="product.classes" path="classes" :label="$t('c.pricing.classes.title')" :hint="$t('c.pricing.noneMeansAny')" :options="pricing.classOptions" />
    <CheckGroup v-model="product.passenger_types" path="passenger_types" :label="$t('c.pricing.types.title')" :hint="$t('c.pricing.noneMeansAny')" :options="pricing.typeOptions" />
  </template>
  <CheckGroup v-model="product.channels" path="channels" :label="$t('c.pricing.quotas.channels')" :hint="$t('c.pricing.noneMeansAny')" :options="options('channel', ['web', 'counter', 'agency'])" />
  <div class="grid gap-3 sm:grid-cols-2">
    <TextInput v-model="product.sold_from" type="date" path="sold_from" :label="$t('c.pricing.soldFrom')" />
    <TextInput v-model="product.sold_until" type="date" path="sold_until" :label="$t('c.pricing.soldUntil')" :error="endsEarly(product.sold_from, product.sold_until) && $t('c.pricing.form.endsEarly')" />
    <template v-if="kind !== 'gift_card'">
      <TextInput v-model="product.travel_from" type="date" path="travel_from" :label="$t(kind === 'pass' ? 'c.pricing.products.startsFrom' : 'c.pricing.products.travelFrom')" />
      <TextInput v-model="product.travel_until" type="date" path="travel_until" :label="$t(kind === 'pass' ? 'c.pricing.products.startsUntil' : 'c.pricing.products.travelUntil')" :error="endsEarly(product.travel_from, product.travel_until) && $t('c.pricing.form.endsEarly')" />
      <NumberInput v-if="kind !== 'fare'" v-model="product.days_ahead_min" path="days_ahead_min" :label="$t('c.pricing.multipliers.aheadFrom')" :max="366" />
    </template>
  </div>
</template>
