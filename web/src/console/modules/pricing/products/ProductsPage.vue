<script setup lang="ts">
import AsyncContent from '@/console/ui/AsyncContent.vue'
import LinkButton from '@/console/ui/LinkButton.vue'
import { useAccessStore } from '@/stores/access'
import PricingPage from '../PricingPage.vue'
import { providePricing } from '../context'
import { productKinds } from '../types'
import OrderDiscounts from './OrderDiscounts.vue'
import ProductSection from './ProductSection.vue'
import { useProductsLoad } from './productsLoad'

providePricing()
const access = useAccessStore()
const loaded = useProductsLoad()
</script>

<template>
  <PricingPage :description="$t('c.pricing.products.description')">
    <template #actions>
      <LinkButton to="/catalog/fares?tab=passengers">{{ $t('c.pricing.types.title') }}</LinkButton>
      <LinkButton v-if="access.may('testPrice')" to="/catalog/fares/tester">{{ $t('c.pricing.tester.title') }}</LinkButton>
    </template>
    <AsyncContent v-slot="{ data }" :of="loaded">
      <ProductSection v-for="kind in productKinds" :key="kind" :kind="kind" :data="data" />
      <OrderDiscounts :discounts="data.discounts" />
    </AsyncContent>
  </PricingPage>
</template>
