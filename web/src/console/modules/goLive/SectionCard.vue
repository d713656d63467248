<script setup lang="ts">
// A section that folds away, with its state and the reasons why it has no effect.
import { computed } from 'vue'
import { useClipboard } from '@vueuse/core'
import { ChevronDown } from '@lucide/vue'
import StatusTag from '@/console/ui/StatusTag.vue'
import UiButton from '@/ui/UiButton.vue'
import UiNotice from '@/ui/UiNotice.vue'
import type { Section } from './api'

const { section } = defineProps<{ section: Section }>()
const open = defineModel<boolean | undefined>('open')

const { copy, copied } = useClipboard({ legacy: true })
const stripeEvents = 'payment_intent.succeeded, refund.created, refund.updated, refund.failed, charge.refund.updated, charge.dispute.created, charge.dispute.updated, charge.dispute.closed'

const state = computed(() => {
  if (section.problem || section.copy?.error || section.warnings.includes('wrong_currency')) return { name: 'broken', tone: 'danger' } as const
  if (!section.active) return { name: 'off', tone: 'neutral' } as const
  if (section.warnings.includes('only_refunds')) return { name: 'onlyRefunds', tone: 'warn' } as const
  if (section.name === 'sandbox' || section.warnings.some((each) => each.startsWith('test_keys'))) return { name: 'test', tone: 'warn' } as const
  return { name: 'on', tone: 'good' } as const
})
</script>

<template>
  <section class="card scroll-mt-16" :data-section="section.name">
    <h2>
      <button type="button" class="flex w-full items-center gap-3 px-4 py-3 text-start" :aria-expanded="Boolean(open)" @click="open = !open">
        <span class="grow text-lg font-semibold">{{ $t(`c.goLive.sections.${section.name}.title`) }}</span>
        <StatusTag :tone="state.tone">{{ $t(`c.goLive.states.${state.name}`) }}</StatusTag>
        <ChevronDown class="size-5 shrink-0" :class="{ 'rotate-180': open }" aria-hidden="true" />
      </button>
    </h2>
    <div v-show="open" class="flex flex-col gap-4 border-t border-line p-4">
      <p class="text-muted">{{ $t(`c.goLive.sections.${section.name}.text`) }}</p>
      <UiNotice v-if="section.overridden_by">{{ $t('c.goLive.overridden', { flag: section.overridden_by }) }}</UiNotice>
      <UiNotice v-if="section.problem" tone="danger">{{ $t('c.goLive.problem', { reason: section.problem }) }}</UiNotice>
      <UiNotice v-for="warning in section.warnings" :key="warning" tone="warn">{{ $t(`c.goLive.warnings.${warning}`) }}</UiNotice>
      <div v-if="section.callback_url" class="space-y-1 rounded-lg border border-line p-3">
        <p>{{ $t(`c.goLive.sections.${section.name}.callback`) }}</p>
        <div class="flex items-center justify-between gap-3">
          <code class="text-sm wrap-anywhere">{{ section.callback_url }}</code>
          <UiButton class="shrink-0" @click="copy(section.callback_url)">{{ $t(copied ? 'c.goLive.copied' : 'c.goLive.copy') }}</UiButton>
        </div>
        <p v-if="section.name === 'stripe'" class="text-sm text-muted">{{ $t('c.goLive.events', { events: stripeEvents }) }}</p>
      </div>
      <slot />
    </div>
  </section>
</template>
