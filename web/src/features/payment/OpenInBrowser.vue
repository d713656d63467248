<script setup lang="ts">
import { ref, useTemplateRef } from 'vue'
import type { PaymentMethod } from '@/api/types'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'

// Instructions for paying outside WeChat's built-in browser. An account holder signs in again there; a guest's link opens the order.
const { guestLink } = defineProps<{ method: PaymentMethod; guestLink?: string }>()

const link = guestLink ?? location.origin + location.pathname
const field = useTemplateRef('field')
const copied = ref(false)

async function copy() {
  // If the clipboard is denied, the selection is left for the buyer to copy.
  field.value?.select()
  try {
    await navigator.clipboard.writeText(link)
    copied.value = true
  } catch {
    copied.value = document.execCommand('copy')
  }
}
</script>

<template>
  <UiNotice tone="warn">
    <p class="font-semibold">{{ $t('payment.otherBrowser.heading', { method: $t(`payment.methods.${method}`) }) }}</p>
    <p class="mt-1">{{ $t(guestLink ? 'payment.otherBrowser.guestSteps' : 'payment.otherBrowser.steps') }}</p>
    <div class="mt-3 flex gap-2">
      <input
        ref="field"
        readonly
        :value="link"
        :aria-label="$t('payment.otherBrowser.link')"
        class="w-0 grow rounded-[9px] border border-line-strong bg-white px-3 text-ink"
      />
      <UiButton @click="copy()">{{ $t(copied ? 'payment.otherBrowser.copied' : 'payment.otherBrowser.copy') }}</UiButton>
    </div>
  </UiNotice>
</template>
