<script setup lang="ts">
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import { useResource } from '../../composables/useResource'
import AsyncContent from '../../ui/AsyncContent.vue'
import { ordersApi } from './api'
import OrderTable from './OrderTable.vue'

const { text } = defineProps<{ text: string }>()
defineEmits<{ close: [] }>()

const found = useResource((signal) => ordersApi.search({ q: text }, signal))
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
      <OrderTable :rows="data.orders" />
    </AsyncContent>
  </section>
</template>
