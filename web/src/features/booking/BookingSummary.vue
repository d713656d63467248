<script setup lang="ts">
// The submit button of the booking form, under the price (the slot).
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Problem } from '@/api/problem'
import OfflinePaymentNotice from '@/features/order/OfflinePaymentNotice.vue'
import { productText as pt } from '@/features/product/productText'
import LegalLinks from '@/features/shop/LegalLinks.vue'
import { clockTime } from '@/i18n/format'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import UiProblem from '@/ui/UiProblem.vue'

const { holdSeconds: seconds, waitlist, isFree } = defineProps<{ holdSeconds: number; opensAt?: string; pending: boolean; problem: Problem | undefined; waitlist: boolean; isFree: boolean }>()

const { t } = useI18n()

const holdTime = computed(() => {
  const minutes = Math.floor(seconds / 60)
  return seconds < 120 ? t('unit.seconds', { count: seconds }, seconds) : t('unit.minutes', { count: minutes }, minutes)
})
const nextStep = computed(() => {
  const values = { minutes: holdTime.value }
  if (waitlist) return { action: t('waitlist.submit'), hint: t('waitlist.depositHint') }
  return isFree ? { action: pt('continueFree'), hint: pt('continueFreeHint', values) } : { action: t('booking.hold'), hint: t('booking.holdHint', values) }
})
</script>

<template>
  <section :aria-label="$t('booking.summary')" class="card h-fit space-y-2 px-4 py-3 sm:space-y-4 sm:p-5 lg:sticky lg:top-6">
    <slot />
    <div v-if="problem" tabindex="-1" data-submit-error class="outline-none">
      <UiNotice v-if="problem.code.startsWith('quote_')" tone="warn">{{ $t('booking.priceChanged') }}</UiNotice>
      <UiProblem v-else :problem="problem" />
    </div>
    <OfflinePaymentNotice v-if="!isFree" />
    <UiButton type="submit" variant="primary" class="min-h-13 w-full text-lg" :disabled="!!opensAt" :pending="pending">
      {{ opensAt ? $t('journey.onSaleAt', { time: clockTime(opensAt) }) : nextStep.action }}
    </UiButton>
    <p class="text-sm text-muted">{{ nextStep.hint }}</p>
    <LegalLinks />
  </section>
</template>
