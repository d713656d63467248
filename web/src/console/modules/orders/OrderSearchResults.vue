<script setup lang="ts">
import { useAsyncAction } from '@/composables/useAsyncAction'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import { ordersApi } from './api'
import OrderTable from './OrderTable.vue'

const { text } = defineProps<{ text: string }>()
defineEmits<{ close: [] }>()

const found = useResource((signal) => ordersApi.search({ q: text }, signal))

const older = useAsyncAction(async (cursor: string) => {
  const page = await ordersApi.search({ q: text, cursor })
  // The orders of a changed booking may lie on several pages.
  const orders = new Map([...(found.data?.orders ?? []), ...page.orders].map((order) => [order.order_id, order]))
  found.data = { ...page, orders: [...orders.values()] }
})
</script>

<template>
  <section :aria-label="$t('c.orders.search.results')" class="space-y-3">
    <div class="flex flex-wrap items-center justify-between gap-2">
      <p role="status" class="text-muted">
        <template v-if="found.data?.orders.length">
          {{ $t(found.data.truncated ? 'c.orders.search.truncated' : 'c.orders.search.count', found.data.orders.length) }}
        </template>
      </p>
      <UiButton variant="quiet" @click="$emit('close')">{{ $t('c.orders.search.clear') }}</UiButton>
    </div>
    <AsyncContent v-slot="{ data }" :of="found">
      <UiNotice v-if="!data.up_to_date" tone="warn">{{ $t('c.orders.behind') }}</UiNotice>
      <UiNotice v-if="!data.orders.length && data.next_cursor">{{ $t('c.orders.search.noneRecent') }}</UiNotice>
      <OrderTable v-else :rows="data.orders" />
      <UiProblem :problem="older.problem.value" />
      <UiButton v-if="data.next_cursor" :pending="older.pending.value" @click="older.run(data.next_cursor)">{{ $t('c.orders.search.older') }}</UiButton>
    </AsyncContent>
  </section>
</template>
