<script setup lang="ts">
import { computed } from 'vue'
import CardOrderForm from '@/features/card/CardOrderForm.vue'
import { useProductStore } from '@/features/product/productStore'
import { productText as pt } from '@/features/product/productText'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { code } = defineProps<{ code: string }>()

const products = useProductStore()
const store = useSettingsStore()
void products.load()
const product = computed(() => products.products.find((each) => each.code === code && (each.kind === 'pass' || each.kind === 'gift_card')))
</script>

<template>
  <div class="mx-auto max-w-2xl space-y-4">
    <RouterLink :to="{ name: 'cards' }" class="-ms-1 -mt-3 mb-0 inline-flex min-h-11 items-center gap-1 px-1 text-rail underline-offset-4 hover:underline">
      <span aria-hidden="true">‹</span> {{ $t('common.back') }}
    </RouterLink>
    <h1 class="text-3xl font-semibold tracking-tight wrap-anywhere">{{ pt(product ? `card.buyKind.${product.kind}` : 'card.buy') }}</h1>
    <UiProblem v-if="products.problem" :problem="products.problem" :retry="products.load" />
    <UiLoading v-else-if="!products.catalog || !store.settings" :label="$t('common.loading')" />
    <CardOrderForm v-else-if="product" :key="code" :product="product" :today="store.settings.today" @placed="$router.push({ name: 'order', params: { id: $event.order_id } })" />
    <UiEmpty v-else :heading="pt('card.notOnSale')" />
  </div>
</template>
