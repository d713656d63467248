<script setup lang="ts">
import { computed } from 'vue'
import { Banknote, Store } from 'lucide-vue-next'
import type { Settings } from '@/api/types'
import UiNotice from '@/ui/UiNotice.vue'
import LinkButton from '../../ui/LinkButton.vue'
import StepCard from './StepCard.vue'

const props = defineProps<{ settings: Settings }>()

const isOnline = (method: string) => method !== 'counter' && method !== 'balance'
const paymentNote = computed(() => {
  const methods = props.settings.payment_methods
  return methods.includes('sandbox') ? 'sandbox' : methods.some(isOnline) ? undefined : 'noPayments'
})
const nextPages = { services: '/catalog/services', rules: '/catalog/rules', settings: '/settings' }
const tile = 'flex gap-4 rounded-[10px] border border-line-strong p-4 hover:border-rail hover:bg-rail-soft'
</script>

<template>
  <StepCard :heading="$t('c.setup.done.heading', { name: settings.operator_name })" :text="$t('c.setup.done.text')">
    <div class="grid gap-3 sm:grid-cols-2">
      <a href="/" :class="tile">
        <Store class="size-7 shrink-0 text-rail" aria-hidden="true" />
        <span><span class="block font-semibold">{{ $t('c.setup.done.shop') }}</span> {{ $t('c.setup.done.shopText') }}</span>
      </a>
      <RouterLink to="/counter" :class="tile">
        <Banknote class="size-7 shrink-0 text-rail" aria-hidden="true" />
        <span><span class="block font-semibold">{{ $t('c.setup.done.counter') }}</span> {{ $t('c.setup.done.counterText') }}</span>
      </RouterLink>
    </div>
    <UiNotice v-if="paymentNote" tone="warn">{{ $t(`c.setup.done.${paymentNote}`) }}</UiNotice>
    <div>
      <h3 class="mb-1 font-semibold">{{ $t('c.setup.done.next') }}</h3>
      <ul class="list-disc space-y-1 ps-5">
        <li v-for="(path, name) in nextPages" :key="name">
          <RouterLink :to="path" class="link">{{ $t(`c.setup.done.${name}`) }}</RouterLink>
        </li>
      </ul>
    </div>
    <LinkButton to="/">{{ $t('c.setup.done.console') }}</LinkButton>
  </StepCard>
</template>
