<script setup lang="ts">
// The customer of an order: a link for staff who may open customers.
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import { useRouter } from 'vue-router'
import { useAccessStore } from '@/stores/access'
import type { OrderCustomer } from './api'

const { customer } = defineProps<{ customer?: OrderCustomer | null }>()

const { t } = useI18n()
const access = useAccessStore()
const router = useRouter()
const name = computed(() => (customer?.kind === 'guest' ? t('c.orders.walkIn') : customer?.username))
const page = computed(() => router.resolve(`/customers/${customer?.customer_id}`))
</script>

<template>
  <span v-if="!customer" class="text-muted">{{ $t('c.orders.erased') }}</span>
  <RouterLink v-else-if="access.may(page.meta.needs ?? '')" :to="page.path" class="link">{{ name }}</RouterLink>
  <template v-else>{{ name }}</template>
</template>
