<script setup lang="ts">
import { nextTick, ref, useTemplateRef, watch } from 'vue'
import type { Order } from '@/api/types'
import UiNotice from '@/ui/UiNotice.vue'

// Announces that the order got its tickets, or its place on the waitlist, while the page was open.
const { order } = defineProps<{ order: Order }>()

const reached = ref<'TICKETED' | 'PAID'>()
const frame = useTemplateRef<HTMLElement>('frame')

watch(
  () => order.status,
  async (status) => {
    reached.value = status === 'TICKETED' || status === 'PAID' ? status : undefined
    await nextTick()
    // The pay button had the focus, and is gone.
    if (document.activeElement === document.body) frame.value?.focus()
  },
)
</script>

<template>
  <div v-if="reached" ref="frame" tabindex="-1" class="outline-none">
    <UiNotice tone="good" class="font-semibold">{{ $t(`order.confirmed.${reached}`) }}</UiNotice>
  </div>
</template>
