<script setup lang="ts">
// A job's order or waitlist order, with the link to pay it on the ticket server's site.
import { computed } from 'vue'
import type { Job, OrderStatus } from '../types'

const { job, status } = defineProps<{ job: Job; status: OrderStatus }>()

const order = computed(() => {
  if (job.order) return { number: job.order, url: job.pay_url, text: status, isOpen: status === 'unpaid' || status === 'unknown' }
  return job.waiting && job.waiting !== '?' ? { number: job.waiting, url: job.waitlist_url, text: 'waitlisted', isOpen: false } : undefined
})
</script>

<template>
  <div v-if="order" role="status" class="flex flex-wrap items-center justify-between gap-3 rounded-[10px] px-4 py-3" :class="order.isOpen ? 'bg-warn-soft' : 'bg-paper'">
    <div class="min-w-0 grow basis-56">
      <p class="font-medium">{{ $t(`w.jobs.order.${order.text}`) }}</p>
      <p class="text-sm wrap-anywhere">{{ $t('w.jobs.orderNumber', { number: order.number }) }}</p>
    </div>
    <a v-if="order.url" :href="order.url" target="_blank" rel="noopener noreferrer" class="max-sm:w-full" :class="order.isOpen ? 'link-button-primary' : 'link-button'">
      {{ $t(order.isOpen ? 'w.jobs.pay' : 'w.jobs.viewOrder') }}
    </a>
  </div>
</template>
