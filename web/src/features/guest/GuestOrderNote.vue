<script setup lang="ts">
import { computed } from 'vue'
import type { Order } from '@/api/types'
import UiNotice from '@/ui/UiNotice.vue'
import { useGuestStore } from './guestStore'

const { order } = defineProps<{ order: Order }>()

const guest = useGuestStore()
const email = computed(() => guest.emailOf(order.order_id))
const text = computed(() => {
  if (!guest.canOpen(order.order_id) || !['RESERVED', 'TICKETED'].includes(order.status)) return undefined
  if (!email.value) return 'guest.guestOrder'
  return order.status === 'RESERVED' ? 'guest.willEmail' : 'guest.emailed'
})
</script>

<template>
  <UiNotice v-if="text" class="wrap-anywhere">{{ $t(text, { email }) }}</UiNotice>
</template>
