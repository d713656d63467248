<script setup lang="ts">
import { computed } from 'vue'
import { useI18n } from 'vue-i18n'
import type { Sale, SaleEntry } from '@/api/types'
import { instantText, numberText } from '@/i18n/format'
import { useSettingsStore } from '@/stores/settings'
import HoldCountdown from '@/features/order/HoldCountdown.vue'

// Where I stand, and what happens next.
const { sale, entry } = defineProps<{ sale: Sale; entry: SaleEntry }>()
defineEmits<{ over: [] }>()

const { t } = useI18n()
const store = useSettingsStore()

const opens = computed(() => instantText(sale.opens_at, store.settings?.zone))
const wait = computed(() => {
  const seconds = entry.wait_seconds
  if (seconds === null) return t('sale.paused')
  const minutes = Math.ceil(seconds / 60)
  return seconds < 60 ? t('sale.seconds') : t('unit.minutes', { count: minutes }, minutes)
})
// So much of the way is done; the line before me only gets shorter.
const done = computed(() => (entry.place ? Math.round(((entry.place - entry.ahead) / entry.place) * 100) : 0))
</script>

<template>
  <div v-if="entry.status === 'gathering'" role="status">
    <h2 class="text-2xl font-semibold">{{ $t('sale.entered', { time: opens }) }}</h2>
    <p class="mt-2 text-muted">{{ $t('sale.enteredText') }}</p>
  </div>
  <div v-else-if="entry.status === 'waiting'">
    <h2 class="text-2xl font-semibold">{{ $t('sale.waiting') }}</h2>
    <dl class="mt-4 grid grid-cols-2 gap-4" role="status">
      <div>
        <dt class="text-sm text-muted">{{ $t('sale.ahead') }}</dt>
        <dd class="text-4xl font-semibold tracking-tight">{{ numberText(entry.ahead) }}</dd>
      </div>
      <div>
        <dt class="text-sm text-muted">{{ $t('sale.wait') }}</dt>
        <dd class="mt-1 text-xl font-medium">{{ wait }}</dd>
      </div>
    </dl>
    <progress class="mt-4 h-2 w-full accent-rail" max="100" :value="done" :aria-label="$t('sale.place')" />
    <p class="mt-1 text-sm text-muted">{{ $t('sale.place') }}: {{ numberText(entry.place) }}</p>
    <p class="mt-4 text-muted">{{ $t('sale.waitingText') }}</p>
  </div>
  <div v-else-if="entry.status === 'admitted'" role="alert">
    <h2 class="text-2xl font-semibold text-rail">{{ $t('sale.letIn') }}</h2>
    <p class="mt-2 mb-4 text-muted">{{ $t('sale.letInText') }}</p>
    <HoldCountdown v-if="entry.admission_ends_at" :until="entry.admission_ends_at" @over="$emit('over')" />
  </div>
  <div v-else role="status">
    <h2 class="text-2xl font-semibold">{{ $t('sale.passed') }}</h2>
    <p class="mt-2 text-muted">{{ $t('sale.passedText') }}</p>
  </div>
</template>
