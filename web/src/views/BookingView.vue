<script setup lang="ts">
import { computed } from 'vue'
import { useRouter } from 'vue-router'
import type { Order } from '@/api/types'
import BookingForm from '@/features/booking/BookingForm.vue'
import SaleLink from '@/features/sale/SaleLink.vue'
import { useDraftStore } from '@/stores/draft'
import UiEmpty from '@/ui/UiEmpty.vue'

const router = useRouter()
const draft = useDraftStore()
const legs = computed(() => draft.chosenJourneys.flatMap(({ journey }) => journey.legs))

async function goToPayment(order: Order): Promise<void> {
  await router.push({ name: 'order', params: { id: order.order_id } })
}
</script>

<template>
  <UiEmpty v-if="!draft.chosen" whole-page :heading="$t('booking.noDraft')" :text="$t('booking.noDraftText')">
    <RouterLink to="/" class="mt-4 inline-flex min-h-11 items-center text-rail underline underline-offset-4">
      {{ $t('app.search') }}
    </RouterLink>
  </UiEmpty>
  <div v-else class="max-sm:-mt-4">
    <div class="mb-1 flex flex-wrap items-center gap-x-4 sm:mb-5 sm:block">
      <button type="button" class="-ms-1 min-h-11 px-1 text-rail underline-offset-4 hover:underline sm:mb-1" @click="router.back()">
        <span aria-hidden="true">‹</span> {{ $t('common.back') }}
      </button>
      <h1 class="text-2xl font-semibold tracking-tight sm:text-3xl">{{ $t('booking.heading') }}</h1>
    </div>
    <SaleLink :key="legs[0]?.departure_id" :legs="legs" class="mb-5" />
    <BookingForm @placed="goToPayment" />
  </div>
</template>
