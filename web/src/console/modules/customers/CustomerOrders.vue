<script setup lang="ts">
import { useList } from '../../composables/useList'
import PageSection from '../../ui/PageSection.vue'
import { listOrders } from '../orders/api'
import OrderTable from '../orders/OrderTable.vue'

const props = defineProps<{ id: string }>()
const list = useList({ sort: '-created_at', load: (query, signal) => listOrders({ ...query, customer: props.id, limit: 20 }, signal) })
</script>

<template>
  <PageSection :heading="$t('c.customers.orders')" flush>
    <OrderTable :list="list" :hide="['customer']" />
  </PageSection>
</template>
