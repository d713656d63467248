<script setup lang="ts">
// The buyer's passes, the passes and gift cards on sale, and a voucher's balance.
import { computed, watch } from 'vue'
import { api } from '@/api/endpoints'
import { useLoad } from '@/composables/useLoad'
import CardOffer from '@/features/card/CardOffer.vue'
import CardSummary from '@/features/card/CardSummary.vue'
import { useProductStore } from '@/features/product/productStore'
import { nameOf, productText as pt } from '@/features/product/productText'
import { cardsTitle } from '@/features/shop/cardsTitle'
import VoucherCheck from '@/features/voucher/VoucherCheck.vue'
import { useSessionStore } from '@/stores/session'
import { useSettingsStore } from '@/stores/settings'
import UiEmpty from '@/ui/UiEmpty.vue'
import UiLoading from '@/ui/UiLoading.vue'
import UiProblem from '@/ui/UiProblem.vue'

const products = useProductStore()
const session = useSessionStore()
const store = useSettingsStore()
void products.load()

const own = useLoad(async (signal) => (session.signedIn ? api.passes(signal) : []))
watch(() => session.username, own.load, { immediate: true })

const sections = computed(() =>
  Object.entries({ passes: 'pass', giftCards: 'gift_card' })
    .map(([name, kind]) => ({ name, offers: products.products.filter((product) => product.kind === kind) }))
    .filter(({ offers }) => offers.length),
)
</script>

<template>
  <div class="mx-auto max-w-3xl space-y-6">
    <h1 class="text-3xl font-semibold tracking-tight">{{ $t(cardsTitle() ?? 'app.cards.both') }}</h1>
    <UiProblem :problem="own.problem.value" :retry="own.load" />
    <section v-if="own.data.value?.length" class="space-y-3">
      <h2 class="text-xl font-semibold">{{ pt('card.mine') }}</h2>
      <RouterLink v-for="{ order_id, card } in own.data.value" :key="order_id" :to="{ name: 'order', params: { id: order_id } }" class="card block p-4 hover:border-rail sm:px-5">
        <CardSummary v-if="card" :card="card" is-paid />
      </RouterLink>
    </section>
    <UiProblem v-if="products.problem" :problem="products.problem" :retry="products.load" />
    <UiLoading v-else-if="!products.catalog" :label="$t('common.loading')" />
    <UiEmpty v-else-if="!sections.length && !store.settings?.vouchers" :heading="pt('card.empty')" />
    <section v-for="{ name, offers } in sections" :key="name">
      <h2 class="mb-3 text-xl font-semibold">{{ pt(`card.${name}`) }}</h2>
      <div class="grid gap-3 sm:grid-cols-2">
        <CardOffer v-for="product in offers" :key="product.code" :product="product" heading="h3">
          <RouterLink
            :to="{ name: 'buy-card', params: { code: product.code } }"
            :aria-label="pt('card.buyOne', { name: nameOf(product) })"
            class="mt-auto inline-flex min-h-11 items-center justify-center rounded-[9px] bg-rail px-4 font-medium text-white hover:bg-rail-deep"
          >
            {{ pt('card.buy') }}
          </RouterLink>
        </CardOffer>
      </div>
    </section>
    <VoucherCheck v-if="store.settings?.vouchers" />
  </div>
</template>
